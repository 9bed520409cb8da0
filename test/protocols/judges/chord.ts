// The checks of Chord, each with a mutant that it must catch.

import { chord as system } from '../../../protocols/chord/index.ts';
import { peer } from '../../../protocols/chord/peer.ts';
import type { Peer, PeerState, SharedFile } from '../../../protocols/chord/state.ts';
import type { Outcome, Route } from '../../../protocols/chord/types.ts';
import { SECOND } from '../../../sim/index.ts';
import { at, crash, operation } from '../../support/protocols/runs.ts';
import { answering, neverSaving, withState } from './mutants.ts';
import type { Judges } from './table.ts';

const IDS = [10, 20, 30, 40];

const peerWith = (id: number): Peer => ({ id, address: IDS.indexOf(id) });
const fileWith = (key: number): SharedFile => ({ key, name: `K${key}`, bytes: 1 });

/** A peer whose state is another one as soon as a client asks it for its files. */
function changing(change: (state: PeerState) => Partial<PeerState>) {
  return {
    peer: withState(peer, (state, { input }) =>
      input.kind === 'operation' && input.operation.kind === 'files' ? { ...state, ...change(state) } : state,
    ),
  };
}

/** Peers with these successor lists. */
function pointing(lists: Readonly<Record<number, readonly number[]>>) {
  return changing(({ me, successors }) => ({ successors: lists[me.id]?.map(peerWith) ?? successors }));
}

const forgetsFiles = changing(() => ({ store: [] }));

/** Peers that give clients this answer. */
function saying(outcome: (route: Route) => Outcome) {
  return { peer: answering(peer, (real) => outcome('route' in real ? real.route : NO_ROUTE)) };
}

const NO_ROUTE: Route = { key: 0, hops: 0, timeouts: 0, deadAnswers: 0, path: [] };

export const chordJudges: Judges = {
  system,
  parts: {
    variant: 'correct',
    durationUs: 20 * SECOND,
    // No routine repairs what the mutant breaks.
    settings: { idBits: 6, ids: IDS, successors: 2, replicas: 2, maintenance: 'off' },
    actions: [
      at(5 * SECOND, operation('upload', '10', { file: 'K15', key: 15 })),
      ...IDS.map((id) => at(10 * SECOND, operation('files', String(id)))),
    ],
  },

  properties: {
    'at least one ring': {
      by: 'a peer that forgets its successors',
      machines: pointing({ 10: [] }),
      finds: '10s: no member reaches itself through best successors',
    },
    'at most one ring': {
      by: 'pairs of peers that name only each other',
      machines: pointing({ 10: [20], 20: [10], 30: [40], 40: [30] }),
      finds: '10s: 2 separate rings, through 10, 30',
    },
    'ordered ring': {
      by: 'peers that go round twice',
      machines: pointing({ 10: [30], 20: [40], 30: [20] }),
      finds: '10s: 10 goes on to 30, past the ring member 20',
    },
    'connected appendages': {
      by: 'a peer that forgets its successors, beside a ring without it',
      machines: pointing({ 10: [20], 20: [10], 30: [] }),
      finds: '10s: 30: no path to a ring',
    },
    'no duplicates': {
      by: 'a peer that lists its successor twice',
      machines: pointing({ 10: [20, 20] }),
      finds: '10s: 10: an identifier occurs twice in its extended list',
    },
    'ordered successor lists': {
      by: 'a peer that lists its successors in the wrong order',
      machines: pointing({ 10: [30, 20] }),
      finds: '10s: 10: 20 is out of order in its list',
    },
    'one live successor': {
      by: 'a peer that forgets its successors',
      machines: pointing({ 10: [] }),
      finds: '10s: 10: no entry of its list is a live member',
    },
    'sufficient principals': {
      by: 'peers that skip their successors',
      machines: pointing({ 10: [30, 40], 20: [40, 10] }),
      finds: '10s: 3 principals are needed, there are 2: 10, 40',
    },
    'inductive invariant': {
      by: 'peers that skip their successors',
      machines: pointing({ 10: [30, 40], 20: [40, 10] }),
      finds: '10s: 3 principals are needed, there are 2: 10, 40',
    },
    'valid ring': {
      by: 'peers that go round twice',
      machines: pointing({ 10: [30], 20: [40], 30: [20] }),
      finds: '10s: 10 goes on to 30, past the ring member 20',
    },
    'ideal pointers': {
      by: 'a peer that forgets its predecessor',
      machines: changing(() => ({ predecessor: null })),
      finds: '10s: 10: its predecessor is nil, it should be 40',
    },
    'ideal ring': {
      by: 'a peer whose fingers all name itself',
      machines: changing(({ me, fingers }) => ({ fingers: fingers.map(() => me) })),
      finds: '10s: 10: its finger 1 is 10',
    },
    'no stored key lost': {
      by: 'a peer that forgets its files',
      machines: forgetsFiles,
      finds: '10s: no live member has K15 (key 15)',
    },
    'keys in place': {
      by: 'a peer that forgets the files of others',
      machines: changing(({ me, store }) => ({ store: me.id === 30 ? [] : store })),
      finds: '10s: 30 does not have K15 (key 15)',
    },
    'ordered merges (informative)': {
      by: 'a peer that enters the ring in the wrong place',
      machines: pointing({ 10: [40], 20: [40], 40: [20] }),
      finds: '10s: 10 merges at 40, but lies before 20',
    },
    'ordered appendages (informative)': {
      by: 'a peer that goes past the ring on its way there',
      machines: pointing({ 10: [30], 20: [40], 30: [10], 40: [30] }),
      finds: '10s: 20 goes on to 40, past 30',
    },
    'files survive restarts': {
      by: 'a peer that saves nothing',
      machines: { peer: neverSaving(peer) },
      parts: { actions: [at(12 * SECOND, crash('10', SECOND))] },
      finds: '13s: 10 restarted without K15',
    },
  },

  answers: [
    {
      asks: ['lookup', '40', { key: 15 }],
      by: 'a peer that names the successor of the successor',
      machines: saying((route) => ({ kind: 'found', owner: peerWith(30), route })),
      finds: 'wrong: key 15 belongs to 20, the result was 30',
    },
    {
      asks: ['lookup', '40', { key: 15 }],
      by: 'a peer that looks another key up',
      machines: saying((route) => ({ kind: 'found', owner: peerWith(30), route: { ...route, key: 25 } })),
      finds: 'wrong: the client asked for key 15, but the result is for key 25',
    },
    {
      asks: ['lookup', '40', { key: 15 }],
      by: 'a peer that names a dead one',
      machines: saying((route) => ({ kind: 'found', owner: peerWith(20), route })),
      parts: { settings: { verify: true }, actions: [at(12 * SECOND, crash('20'))] },
      finds: 'stale: key 15 belongs to 30, the result was 20, which is gone',
    },
    {
      asks: ['lookup', '40', { key: 15 }],
      by: 'a peer that gives up',
      machines: saying((route) => ({ kind: 'notFound', route })),
      finds: 'failed: no result for key 15 after 1 hop and 0 timeouts',
    },
    {
      asks: ['upload', '40', { file: 'K25', key: 25 }],
      by: 'a peer that stores the file in the wrong place',
      machines: saying((route) => ({ kind: 'stored', file: fileWith(25), at: peerWith(40), holders: 1, route })),
      finds: 'wrong: key 25 belongs to 30, the result was 40',
    },
    {
      asks: ['upload', '10', { file: 'K15', key: 15 }],
      by: 'a peer that denies to have a file',
      machines: saying(() => ({ kind: 'notInDirectory', name: 'K15' })),
      finds: 'wrong: 10 has K15',
    },
    {
      asks: ['download', '40', { file: 'K15', key: 15 }],
      by: 'a peer that does not find the file',
      machines: saying((route) => ({ kind: 'noSuchFile', name: 'K15', route })),
      finds: 'false negative: K15 was not found after 1 hop and 0 timeouts; 20 has it',
    },
    {
      asks: ['download', '40', { file: 'K15', key: 15 }],
      by: 'a peer that forgets its files',
      machines: forgetsFiles,
      finds: 'lost: no peer has K15 any more',
    },
    {
      asks: ['lookup', '40', { key: 15, expect: [40, 10, 20] }],
      by: 'a peer that reports a route without hops',
      machines: saying((route) => ({ kind: 'found', owner: peerWith(20), route: { ...route, path: [] } })),
      finds: 'unexpected: expected [40, 10, 20], the result was [40, 20]',
    },
    {
      asks: ['fingerChanges', '40', { expect: {} }],
      by: 'a peer that lists a row although no member has changed',
      machines: saying(() => ({
        kind: 'fingerChanges',
        changes: [
          { node: peerWith(10), index: 0, start: 11, before: peerWith(30), after: peerWith(20), isUpdated: true },
        ],
      })),
      finds: 'unexpected: expected {}, the result was {10: [1]}',
    },
    {
      asks: ['download', '40', { file: 'K15', key: 15 }],
      by: 'a peer that fetches another file',
      machines: saying((route) => ({ kind: 'fetched', file: fileWith(25), from: peerWith(20), route })),
      finds: 'wrong: the client asked for K15, but the result is for K25',
    },
    {
      asks: ['fingerTable', '10'],
      by: 'a peer that names itself in its finger table',
      machines: saying(() => ({ kind: 'fingerTable', fingers: [{ start: 11, peer: peerWith(10) }] })),
      finds: 'wrong: key 11 belongs to 20, the result was 10',
    },
    {
      asks: ['info', '10'],
      by: 'a peer that names no successors',
      machines: saying(() => ({
        kind: 'info',
        me: peerWith(10),
        predecessor: peerWith(40),
        successors: [],
        files: [],
      })),
      finds: 'false negative: an entry of its routing tables is empty, although there are other members',
    },
    {
      asks: ['files', '20'],
      by: 'a peer that leaves out its files',
      machines: saying(() => ({ kind: 'files', files: [], shared: [], downloaded: [] })),
      finds: 'wrong: these are not the files that 20 stores',
    },
  ],
};
