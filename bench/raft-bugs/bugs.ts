/**
 * Twelve bugs that public implementations of Raft had, as edits of the gallery's `server.ts`. Each
 * edit is our reading of the report, adapted to a leader that always sends its whole log.
 *
 * The list was fixed before the aimed faults and the invariants that it measures were written.
 */
import { existsSync, readFileSync } from 'node:fs';

export interface RaftBug {
  readonly name: string;
  readonly description: string;
  /** The public report. */
  readonly source: string;
  /** Each text occurs once in `server.ts`, and is replaced. */
  readonly edits: readonly (readonly [before: string, after: string])[];
}

export const RAFT_BUGS: readonly RaftBug[] = [
  {
    name: 'append-erases-vote',
    description: 'A server forgets its vote when it hears the leader of the same term.',
    source: 'https://github.com/camunda/camunda/issues/5356',
    edits: [["role: 'follower', heardUs: ctx.nowUs,", "role: 'follower', votedFor: null, heardUs: ctx.nowUs,"]],
  },
  {
    name: 'step-down-erases-vote',
    description: 'A leader that hears no majority steps down, and forgets its vote.',
    source: 'https://github.com/hazelcast/hazelcast/pull/16643',
    edits: [
      ["'follower', backers: [ctx.self] }", "'follower', votedFor: isHeard ? ctx.self : null, backers: [ctx.self] }"],
    ],
  },
  {
    name: 'duplicate-vote',
    description: 'A candidate counts a duplicated vote twice.',
    source: 'https://github.com/xnnyygn/xraft/issues/27',
    edits: [
      ['members.filter((member) => servers.includes(member))', 'servers.filter((server) => members.includes(server))'],
    ],
  },
  {
    name: 'stale-vote',
    description: 'A candidate counts a vote of an earlier term.',
    source: 'https://github.com/andreev-io/little-raft/issues/44',
    edits: [['term !== before.term + Number(isTrial)', 'term > before.term + Number(isTrial)']],
  },
  {
    name: 'pre-vote-as-vote',
    description: 'A candidate counts a late pre-vote as a vote.',
    source: 'https://github.com/canonical/raft/issues/196',
    edits: [
      [
        "  if (before.role !== (isTrial ? 'asking' : 'candidate')",
        "  if (before.role === 'candidate') isTrial = false;\n  if (before.role !== (isTrial ? 'asking' : 'candidate')",
      ],
    ],
  },
  {
    name: 'own-vote-not-saved',
    description: 'A candidate saves its new term, but not its vote for itself.',
    source: 'https://github.com/vesoft-inc/nebula/pull/3415',
    edits: [['!isTrial && !save(state, ctx)', '!isTrial && !save({ ...state, votedFor: null }, ctx)']],
  },
  {
    name: 'vote-before-save',
    description: 'A server sends its vote before the vote is on its disk.',
    source: 'https://github.com/NodeDB-Lab/nodedb/issues/161',
    edits: [
      ['!== candidate || !save(next, ctx)) return state;', '!== candidate) return state;'],
      ['isTrial });\n  return next;', 'isTrial });\n  save(next, ctx);\n  return next;'],
    ],
  },
  {
    name: 'match-index-kept',
    description: 'A server that leads again keeps the match indexes of its earlier term.',
    source: 'https://github.com/atomix/copycat/issues/29',
    edits: [["role: 'leader', matched: {},", "role: 'leader',"]],
  },
  {
    name: 'stale-acknowledgement',
    description: 'A leader counts an acknowledgement of an earlier term.',
    source: 'https://github.com/nats-io/nats-server/pull/7955',
    edits: [["before.role !== 'leader' || term !== before.term", "before.role !== 'leader'"]],
  },
  {
    name: 'late-append-truncates',
    description: 'A late append, whose entries the follower has, truncates its log.',
    source: 'https://github.com/redpanda-data/redpanda/pull/25018',
    edits: [['&& state.log.length >= log.length;', '&& state.log.length === log.length;']],
  },
  {
    name: 'failed-write-acknowledged',
    description: 'A follower acknowledges entries that it could not save.',
    source: 'https://github.com/MartinKalema/horizontal-scaling-convex/issues/156',
    edits: [['if (!isKnown && !save(next, ctx)) return state;', 'if (!isKnown) save(next, ctx);']],
  },
  {
    name: 'commit-without-append',
    description: "A follower that could not save the leader's entries still takes its commit index.",
    source: 'https://github.com/camunda/camunda/pull/30354',
    edits: [
      [
        'if (!isKnown && !save(next, ctx)) return state;',
        'if (!isKnown && !save(next, ctx)) return commitUpTo(state, Math.min(commit, state.log.length), ctx);',
      ],
    ],
  },
];

/** @throws if an edit does not fit the source. */
export function applyBug(source: string, { name, edits }: RaftBug): string {
  return edits.reduce((text, [before, after]) => {
    const parts = text.split(before);
    if (parts.length !== 2) throw new Error(`${name}: "${before}" occurs ${parts.length - 1} times in server.ts`);
    return parts.join(after);
  }, source);
}

/**
 * A scenario that violates a guarantee of Raft with this bug, and passes without it. Null if none is
 * known: a candidate that forgets its own vote has crashed, and so cannot win its term.
 */
export function readWitness({ name }: RaftBug): string | null {
  const file = new URL(`witnesses/${name}.yaml`, import.meta.url);
  return existsSync(file) ? readFileSync(file, 'utf8') : null;
}
