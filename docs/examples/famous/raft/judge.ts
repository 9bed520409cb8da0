/**
 * Raft's guarantees (figure 3 of the paper), checked against all that any server has ever claimed.
 * `invariants.ts` has the rules from which they follow.
 */
import {
  type Address,
  type Judge,
  linearizable,
  liveProcesses,
  type Observation,
  SECOND,
  type SequentialModel,
  type SystemParts,
  type World,
} from 'peerscope/protocol';
import { type Audit, auditEffect, auditObservation, invariants } from './audit.ts';
import { EMPTY_LEDGER } from './ledger.ts';
import { valueAt } from './server.ts';
import { describe, entryText } from './show.ts';
import type { Entry, RaftTypes } from './types.ts';

export interface History extends Audit {
  readonly elections: readonly { readonly term: number; readonly leader: Address; readonly atUs: number }[];
  /** For each term, the last entry that its leader has committed. */
  readonly commits: readonly {
    readonly term: number;
    readonly by: Address;
    readonly index: number;
    readonly entry: Entry;
  }[];
}

export const judge: Partial<Judge<RaftTypes, History>> = {
  init: () => ({ elections: [], commits: [], committed: [], ledger: EMPTY_LEDGER, violations: {} }),
  watches: () => true,
  observe: (history, seen, world) => auditObservation(recordClaim(history, seen, world), seen, world),
  observeEffect: auditEffect,
  verdict({ committed }, atStart, { outcome }) {
    if (outcome?.kind !== 'value') return { verdict: outcome?.kind === 'refused' ? 'refused' : 'correct' };
    for (let length = committed.length; length >= atStart.committed.length; length--)
      if (valueAt(committed, length) === outcome.value) return { verdict: 'correct' };
    return {
      verdict: 'stale',
      why: `x was ${valueAt(atStart.committed, atStart.committed.length)} before the read began`,
    };
  },
  verdicts: {
    correct: { good: true, description: 'It was done, or x had this value during the read.' },
    stale: { good: false, description: 'Another value was committed before the read began.' },
    refused: { good: true, description: 'The server could not do it, and said so.' },
  },
};

/** A leader notes that it was elected, and that it has committed. */
function recordClaim(history: History, seen: Observation<RaftTypes>, world: World<RaftTypes>): History {
  if (seen.kind !== 'noted') return history;
  const { address } = seen;
  const { term, commit, log } = world.process(address).state;
  if (seen.note.kind === 'elected')
    return { ...history, elections: [...history.elections, { term, leader: address, atUs: world.nowUs }] };
  const others = history.commits.filter((each) => each.term !== term);
  const committed = commit < history.committed.length ? history.committed : log.slice(0, commit);
  return {
    ...history,
    committed,
    commits: [...others, { term, by: address, index: commit, entry: log[commit - 1] }],
  };
}

/** To clients, the servers are one register. */
const register: SequentialModel<number, RaftTypes['Operation'], RaftTypes['Outcome']> = {
  initial: 0,
  step(value, operation, outcome) {
    if (outcome?.kind === 'value') return outcome.value === value ? value : null;
    return operation.kind === 'write' && outcome?.kind !== 'refused' ? operation.value : value;
  },
  key: String,
  reads: ({ kind }) => kind !== 'write',
};

export const properties: NonNullable<SystemParts<RaftTypes, History, unknown, null>['properties']> = {
  'one leader in a term': {
    description: 'At most one server wins the election of a term.',
    check(world, { elections }) {
      const leaders = new Map<number, Address>();
      for (const { term, leader } of elections) {
        const first = leaders.get(term) ?? leader;
        leaders.set(term, first);
        if (first === leader) continue;
        const message = `${world.process(first).name} and ${world.process(leader).name} both lead term ${term}`;
        return { message, processes: [first, leader] };
      }
      return null;
    },
  },
  'no committed entry lost': {
    description: 'A leader has all entries that were committed in earlier terms.',
    check(world, { commits }) {
      for (const { address, name, state } of liveProcesses(world).filter(({ state }) => state.role === 'leader')) {
        const lost = commits.find(
          ({ term, index, entry }) => term < state.term && state.log[index - 1]?.term !== entry.term,
        );
        if (lost === undefined) continue;
        const what = `"${entryText(lost.entry, (server) => world.process(server).name)}", which ${world.process(lost.by).name} has committed`;
        return { message: `${name} leads term ${state.term} without ${what}`, processes: [address, lost.by] };
      }
      return null;
    },
  },
  'leaders stay': {
    description: 'Five elections take more than five seconds.',
    check(_world, { elections }) {
      const last = elections.slice(-5);
      if (last.length < 5 || last[4].atUs - last[0].atUs > 5 * SECOND) return null;
      return `there were five new leaders within five seconds, in the terms ${last[0].term} to ${last[4].term}`;
    },
  },
  linearizable: linearizable(register, describe),
  ...invariants,
};
