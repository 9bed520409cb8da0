// The checks of gossip, each with a mutant that it must catch.

import { put } from '../../../protocols/gossip/by-origin.ts';
import { gossip as system } from '../../../protocols/gossip/index.ts';
import type { Metadata } from '../../../protocols/gossip/metadata.ts';
import { peer } from '../../../protocols/gossip/peer.ts';
import type { GossipOutcome, GossipTypes, Source } from '../../../protocols/gossip/types.ts';
import { type Machine, MILLISECOND, MINUTE, SECOND } from '../../../sim/index.ts';
import { at, crash, operation } from '../../support/protocols/runs.ts';
import { answering, believing, ignoring, neverSaving, withState } from './mutants.ts';
import type { Judges } from './table.ts';

/** Its metadata must be gone after another minute and the time that it takes to spread. */
const oneDies = { durationUs: 3 * MINUTE, actions: [at(20 * SECOND, crash('n3'))] };
const pushSum = { settings: { pushSum: { every: '1s' } } };

/** Peers that store other metadata of n1 than they hear. */
function mishearing(change: (heard: Metadata) => Metadata) {
  const machine: Machine<GossipTypes> = {
    ...peer,
    handle(state, input, ctx) {
      const isMetadata = input.kind === 'datagram' && input.message.kind === 'metadata';
      const heard = isMetadata ? input.message.carried.metadata : null;
      if (heard?.origin !== 1 || ctx.self === 1) return peer.handle(state, input, ctx);
      const { nowUs } = ctx;
      const entry = { origin: 1, metadata: change(heard), bornAtUs: nowUs, adoptedAtUs: nowUs, heardAtUs: nowUs };
      return { ...state, store: put(state.store, entry) };
    },
  };
  return { peer: machine };
}

/** Peers that never do what this timer is for. */
function neglecting(timer: 'expire' | 'suspect') {
  return { peer: ignoring(peer, (input) => input.kind === 'timer' && input.timer.kind === timer) };
}

/** The peer n2 hears nothing from this time on. */
function deafSince(fromUs: number) {
  return { peer: ignoring(peer, ({ kind }, { ctx }) => kind === 'datagram' && ctx.self === 2 && ctx.nowUs >= fromUs) };
}

/** Peers that give clients this answer. */
function saying(outcome: (real: GossipOutcome) => GossipOutcome) {
  return { peer: answering(peer, outcome) };
}

export const gossipJudges: Judges = {
  system,
  parts: {
    nodes: 6,
    durationUs: 30 * SECOND,
    settings: { t1: '5s', t2: '1s', t3: '1s', t4: '5s', expiry: '1m', maxAge: '30s', suspicion: '30s' },
    network: { latency: { kind: 'constant', us: 50 * MILLISECOND } },
  },

  properties: {
    'version monotonic': {
      by: 'a peer that takes every third version for the first',
      machines: mishearing((heard) => (heard.version % 3 === 0 ? { ...heard, version: 0 } : heard)),
      finds: '10.507s: n0 went back from version 1.2 of n1 to version 1.0',
    },
    'no fabrication': {
      by: 'a peer that adds a file to what it hears',
      machines: mishearing((heard) => ({ ...heard, files: [...heard.files, 'zebra'] })),
      finds: '3.112s: n3 holds version 1.5 of n1 with 4 files, which was never made',
    },
    'all up to date': {
      by: 'a peer that hears nothing',
      machines: deafSince(0),
      finds: '437.549ms: n2 has no version of n0, which made version 1.0 29.172s ago',
    },
    convergence: {
      by: 'a peer that hears nothing any more',
      machines: deafSince(5 * SECOND),
      parts: { durationUs: 100 * SECOND },
      finds: '1m8.837s: n2 has no version of n0, which made version 1.6 1m9.24s ago',
    },
    'dead metadata gone': {
      by: 'a peer that deletes no expired metadata',
      machines: neglecting('expire'),
      parts: oneDies,
      finds: '2m33.446s: n0 holds version 1.3 of n3, which died 2m39.837s ago',
    },
    'no zombie': {
      by: 'a peer that deletes no expired metadata',
      machines: neglecting('expire'),
      parts: oneDies,
      finds: '1m29.157s: n0 holds version 1.3 of n3, which was made more than 1m10s ago',
    },
    'restarts heard': {
      by: 'a peer that forgets how often it has started',
      machines: {
        peer: { ...peer, start: (boot, _durable, ctx) => peer.start(boot, null, ctx) } satisfies typeof peer,
      },
      parts: {
        durationUs: 3 * MINUTE,
        settings: { expiry: 'never' },
        actions: [at(90 * SECOND, crash('n1', 5 * SECOND))],
      },
      finds: '2m47.446s: n0 holds version 1.17 of n1, which is from before its restart',
    },
    'no flicker': {
      by: 'a peer that keeps no death certificates',
      machines: { peer: withState(peer, (state) => ({ ...state, certificates: [] })) },
      parts: { ...oneDies, traits: { ageTravels: false }, settings: { expiry: '10s', maxAge: '5s' } },
      finds: '31.769s: n1 learned version 1.3 of n3 again after it had expired',
    },
    'no stale names': {
      by: 'a peer that takes all metadata for new',
      machines: {
        peer: withState(peer, (state, { ctx }) => ({
          ...state,
          store: state.store.map((entry) => ({ ...entry, bornAtUs: ctx.nowUs })),
        })),
      },
      parts: oneDies,
      finds: '54.157s: n0 holds version 1.3 of n3, which it uses in answers, and which was made more than 35s ago',
    },
    'means accurate': {
      by: 'a peer that adds to the sum',
      machines: {
        peer: withState(peer, (state, { before }) =>
          state.pushSum === null || state.pushSum === before.pushSum
            ? state
            : { ...state, pushSum: { ...state.pushSum, sum: state.pushSum.sum + 1 } },
        ),
      },
      parts: pushSum,
      finds: '0us: n1 estimates 63.1354, but the mean is 2.5',
    },
    'no false suspicion': {
      by: 'a peer that suspects others after a second',
      machines: { peer: believing(peer, () => ({ suspicionUs: SECOND })) },
      finds: '2.272s: n0 suspects n1, which is alive',
    },
    'dead suspected': {
      by: 'a peer that suspects no other',
      machines: neglecting('suspect'),
      parts: { ...oneDies, settings: { expiry: 'never' } },
      finds: '1m58.446s: n0 trusts n3, which is dead',
    },
    'files survive restarts': {
      by: 'a peer that saves nothing',
      machines: { peer: neverSaving(peer) },
      parts: {
        actions: [at(5 * SECOND, operation('addFile', 'n1', { file: 'new' })), at(12 * SECOND, crash('n1', SECOND))],
      },
      finds: '13s: n1 restarted without new',
    },
  },

  answers: [
    {
      asks: ['addFile', 'n0', { file: 'new' }],
      by: 'a peer that blames its disk',
      machines: saying(() => ({ kind: 'diskFull' })),
      insteadOf: 'done',
      finds: 'failed',
    },
    {
      asks: ['whoHas', 'n0', { file: 'new' }],
      by: 'a peer that names no holder',
      machines: saying(() => ({ kind: 'holders', holders: [] })),
      parts: { actions: [at(2 * SECOND, operation('addFile', 'n1', { file: 'new' }))] },
      insteadOf: 'stale',
      finds: 'missing: leaves out peers that have new: n1',
    },
    {
      asks: ['whoHas', 'n0', { file: 'new' }],
      by: 'a peer that names one without the file',
      machines: saying(() => ({
        kind: 'holders',
        holders: [{ origin: 2, incarnation: 1, version: 1, ageUs: 0 } as Source],
      })),
      insteadOf: 'fresh',
      finds: 'ghost: names peers that do not have new: n2',
    },
    {
      asks: ['filesOf', 'n0', { peer: 'n1' }],
      by: 'a peer that lists no files',
      machines: saying((real) => ({ ...real, files: [] }) as GossipOutcome),
      insteadOf: 'stale',
      finds: 'missing: leaves out files that n1 has: file-16, file-22, file-43',
    },
    {
      asks: ['filesOf', 'n0', { peer: 'n1', quorum: 3 }],
      by: 'a peer that does not answer requests',
      machines: { peer: ignoring(peer, ({ kind }) => kind === 'request') },
      insteadOf: 'fresh',
      finds: 'unanswered',
    },
    {
      asks: ['publish', 'n0', { quorum: 3 }],
      by: 'a peer that does not answer requests',
      machines: { peer: ignoring(peer, ({ kind }) => kind === 'request') },
      insteadOf: 'done',
      finds: 'unanswered',
    },
    {
      asks: ['whoIsThere', 'n0'],
      by: 'a peer that names only itself',
      machines: saying((real) => (real.kind === 'members' ? { ...real, members: real.members.slice(0, 1) } : real)),
      insteadOf: 'fresh',
      finds: 'missing: leaves out live peers: n1, n2, n3, n4, n5',
    },
    {
      asks: ['whoIsThere', 'n2'],
      by: 'a peer that hears nothing any more, and answers from metadata of any age',
      machines: {
        peer: believing(deafSince(5 * SECOND).peer, ({ traits }) => ({
          traits: { ...traits, answersBoundAge: false },
        })),
      },
      parts: { settings: { maxAge: '6s' } },
      insteadOf: 'fresh',
      finds: 'outdated: it used metadata that was 14.562s old, but the staleness bound is 6s',
    },
    {
      asks: ['estimate', 'n0'],
      by: 'a peer that estimates 0',
      machines: saying(() => ({ kind: 'estimate', mean: 0 })),
      parts: pushSum,
      insteadOf: 'accurate',
      finds: 'inaccurate: the mean is 2.5',
    },
    {
      asks: ['addFile', 'n0', { file: 'new' }],
      by: 'a peer that says so without adding the file',
      machines: { peer: withState(peer, (state, { before }) => ({ ...state, folder: before.folder })) },
      insteadOf: 'done',
      finds: 'lost: n0 does not have new',
    },
    {
      asks: ['removeFile', 'n0', { file: 'old' }],
      by: 'a peer that puts every deleted file into its folder',
      machines: {
        peer: withState(peer, (state, { input }) =>
          input.kind === 'operation' && input.operation.kind === 'removeFile'
            ? { ...state, folder: [...state.folder, input.operation.file] }
            : state,
        ),
      },
      insteadOf: 'unchanged',
      finds: 'lost: n0 still has old',
    },
  ],
};
