/** For each system: its hunts, and how to falsify or fail the result of any operation. */
import { mapValues } from '../../../sim/base/collections.ts';
import type { System } from '../../../sim/index.ts';

const NOWHERE = '10.9.9.9:1/none';
const otherPeer = (peer) => ({ ...peer, id: peer.id + 1, address: peer.address === 0 ? 1 : 0 });
const DONE = { kind: 'done', retries: 0, by: null };
const LOGGED_IN = { ...DONE, kind: 'loggedIn' };
const CHORD_FAILURES = { lookup: 'notFound', upload: 'notStored', download: 'notFetched' };

/**
 * - `lies`: by kind of outcome, the fields that make it false.
 * - `acknowledgements`: outcomes without content. Such an operation is confirmed and not executed.
 * - `fail`: the outcome of a failure; null if there is none, and the client gets no response.
 */
export const SABOTAGES = {
  chord: {
    hunts: ['chord-correct', 'chord-restarts'],
    lies: {
      found: ({ owner }) => ({ owner: otherPeer(owner) }),
      stored: ({ at }) => ({ at: otherPeer(at) }),
      fetched: ({ file }) => ({ file: { ...file, bytes: file.bytes + 1 } }),
      fingerTable: ({ fingers }) => ({ fingers: fingers.slice(1) }),
      fingerChanges: ({ changes }) => ({ changes: changes.slice(1) }),
      info: ({ me }) => ({ predecessor: me }),
      files: () => ({ files: [{ key: 1, name: 'none', bytes: 1 }] }),
    },
    acknowledgements: {},
    fail: ({ kind, name }, outcome) =>
      kind in CHORD_FAILURES ? { ...outcome, name, kind: CHORD_FAILURES[kind] } : null,
  },
  gossip: {
    hunts: ['gossip-hardened', 'gossip-quorums'],
    lies: {
      holders: ({ holders }) => ({ holders: holders.slice(1) }),
      files: ({ files }) => ({ files: [...files, 'none'] }),
      members: ({ members }) => ({ members: members.slice(1) }),
    },
    acknowledgements: { addFile: { kind: 'folder', changed: true }, removeFile: { kind: 'folder', changed: true } },
    fail: () => ({ kind: 'noQuorum' }),
  },
  news: {
    hunts: ['news-one-crash', 'news-hardened'],
    lies: {
      areas: ({ areas }) => ({ areas: [...areas, 'none'] }),
      news: ({ news }) => ({ news: news.map((row) => ({ ...row, text: 'none' })) }),
      published: ({ id }) => ({ id: id + 1 }),
    },
    acknowledgements: {
      ...{ register: LOGGED_IN, login: LOGGED_IN, logout: DONE },
      ...{ addArea: DONE, deleteArea: DONE, subscribe: DONE, unsubscribe: DONE, deleteNews: DONE },
    },
    fail: () => ({ ...DONE, kind: 'failed', at: 'agent', executed: 'unknown' }),
  },
  supernode: {
    hunts: ['supernode-hardened'],
    lies: {
      found: () => ({ location: NOWHERE }),
      foundMany: ({ findings }) => ({ findings: findings.slice(1) }),
      listed: ({ files }) => ({ files: files.slice(1) }),
      aliveNodes: ({ nodes }) => ({ nodes: nodes.slice(1) }),
      added: () => ({ id: 'none' }),
      // A node is registered anyway, so only another kind of outcome is false.
      registered: () => ({ kind: 'notFound' }),
    },
    acknowledgements: { removeResource: { kind: 'removed', id: 'none', name: 'none' } },
    fail: () => ({ kind: 'failed', reason: 'on purpose' }),
  },
  superpeer: {
    hunts: ['superpeer-hardened'],
    lies: {
      found: ({ superpeer }) => ({ peer: superpeer }),
      downloaded: () => ({ from: 0 }),
      uploaded: () => ({ peer: 0 }),
      resources: ({ entries }) => ({ entries: entries.slice(1) }),
      superpeers: ({ active }) => ({ active: active.slice(1) }),
      home: () => ({ superpeers: [] }),
    },
    acknowledgements: {
      addResource: { kind: 'indexed' },
      removeResource: { kind: 'indexed' },
      changeResource: { kind: 'indexed' },
    },
    fail: () => ({ kind: 'failed', reason: 'on purpose' }),
  },
};

/** The system with every fourth such operation sabotaged. It counts them, so it serves one run. */
export function sabotage(system: System, kind: string, how: 'falsifies' | 'fails'): System {
  const { lies, acknowledgements, fail } = SABOTAGES[system.name];
  const chosen = new Map();
  let count = 0;
  const handleWith = (machine) => (before, input, ctx) => {
    if (input.kind === 'operation' && input.operation.kind === kind && ++count % 4 === 0) {
      if (how === 'falsifies' && kind in acknowledgements) {
        ctx.complete(input.id, acknowledgements[kind]);
        return before;
      }
      chosen.set(input.id, input.operation);
    }
    const state = machine.handle(before, input, ctx);
    for (const effect of ctx.rows.slice(0, ctx.count)) {
      const { target, value } = effect;
      if (effect.kind !== 'complete' || !chosen.has(target)) continue;
      effect.value = how === 'fails' ? fail(chosen.get(target), value) : { ...value, ...lies[value.kind]?.(value) };
      // The engine ignores a response to an unknown operation.
      if (effect.value === null) effect.target = -1;
    }
    return state;
  };
  const roles = mapValues(system.roles, (role) => ({
    ...role,
    machine: { ...role.machine, handle: handleWith(role.machine) },
  }));
  return { ...system, roles };
}
