// The picture as plain data.

import { describe, expect, test } from 'vitest';
import { chord } from '../../../../protocols/chord/index.ts';
import type { JudgeState } from '../../../../protocols/chord/judge/state.ts';
import type { Message } from '../../../../protocols/chord/messages.ts';
import type { ChordView } from '../../../../protocols/chord/show/view.ts';
import type { Operation } from '../../../../protocols/chord/types.ts';
import type { ViewFocus } from '../../../../sim/protocol.ts';
import { checkRest } from '../../../support/rest.ts';
import { file, p } from '../peers.ts';
import { Ring } from '../ring.ts';
import { DOWN, found, type Moment, recordOf, worldOf } from '../stub-world.ts';

const IDS = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56];
const ringWith = (settings: Readonly<Record<string, unknown>> = {}) =>
  Ring.manual('paper', 6, IDS, { successors: 2, replicas: 2, ...settings });

function pictureOf({ simulation }: Ring, selected: number | null = null): ChordView {
  return chord.view(simulation.world, simulation.judged as JudgeState, { selected });
}

const peerAt = (view: ChordView, id: number) => view.peers.find((peer) => peer.id === id);

describe('the ring', () => {
  test('has the peers by identifier, with pointers that are right', () => {
    const view = pictureOf(ringWith());
    expect(view).toMatchObject({ idBits: 6, ringSize: 64, members: 10, rings: 1, selected: null });
    expect(view.peers.map(({ id }) => id)).toEqual(IDS);
    for (const { successor, predecessor, onRing } of view.peers) {
      expect(successor?.state).toBe('right');
      expect(predecessor?.state).toBe('right');
      expect(onRing).toBe(true);
    }
  });

  test('shows a pointer at a dead peer as broken, and one past a live peer as stale', () => {
    const ring = ringWith();
    ring.fail(14);
    ring.join(26, 8);
    const view = pictureOf(ring);
    expect(peerAt(view, 14)).toMatchObject({ status: 'down', successor: null, onRing: false });
    expect(peerAt(view, 8)?.successor).toEqual({ id: 14, state: 'broken' });
    expect(peerAt(view, 21)).toMatchObject({
      successor: { id: 32, state: 'stale' },
      predecessor: { id: 14, state: 'broken' },
    });
    expect(peerAt(view, 26)).toMatchObject({ phase: 'member', onRing: false, predecessor: null });
  });

  test('keeps those that crashed and leaves out those that left', () => {
    const ring = ringWith().leave(14);
    ring.fail(21);
    expect(pictureOf(ring).peers.map(({ id }) => id)).toEqual(IDS.filter((id) => id !== 14));
  });

  test('has the keys as dots on the arc of the peer in charge', () => {
    const view = pictureOf(ringWith().at(1, 'upload', { file: 'K24', key: 24 }));
    expect(peerAt(view, 32)).toMatchObject({ keys: [24], files: 1 });
    expect(peerAt(view, 38), 'a copy is no dot').toMatchObject({ keys: [], files: 1 });
  });
});

describe.each(['iterative', 'recursive'])('lookups in flight, %s', (routing) => {
  test('are shown hop by hop', () => {
    const ring = ringWith({ routing });
    const { simulation } = ring;
    const action = {
      kind: 'operation',
      name: 'lookup',
      node: [{ kind: 'name', name: '8' }],
      arguments: { key: 54 },
    } as const;
    simulation.inject(action, 'lookup');
    const paths: (readonly number[])[] = [];
    const begun = simulation.events;
    while (ring.simulation.world.pending().length > 0) {
      for (const { operation, key, path, isMaintenance } of pictureOf(ring).lookups) {
        expect(operation).toEqual(simulation.world.pending()[0].id);
        expect(key).toBe(54);
        expect(isMaintenance).toBe(false);
        if (paths.at(-1)?.length !== path.length) paths.push(path);
      }
      simulation.step();
      checkRest(simulation, begun);
    }
    expect(paths).toEqual([
      [8, 42],
      [8, 42, 51],
    ]);
  });
});

describe('the selected peer', () => {
  test('has its finger table, its list and its files', () => {
    const ring = ringWith().at(8, 'upload', { file: 'K7', key: 7 });
    const { selected } = pictureOf(ring, ring.process(8).address);
    expect(selected).toMatchObject({ name: '8', id: 8, predecessor: { id: 1, state: 'right' }, shared: ['K7'] });
    expect(selected?.successors.map(({ id }) => id)).toEqual([14, 21]);
    expect(selected?.fingers.map(({ start, to }) => [start, to?.id])).toEqual([
      [9, 14],
      [10, 14],
      [12, 14],
      [16, 21],
      [24, 32],
      [40, 42],
    ]);
    expect(selected?.files).toEqual([{ name: 'K7', key: 7, bytes: 1_000_000, own: true }]);
  });

  test('marks what is not as it should be', () => {
    const ring = ringWith();
    ring.fail(14);
    ring.fail(21);
    const { selected } = pictureOf(ring, ring.process(8).address);
    expect(selected?.successors).toEqual([
      { id: 14, state: 'broken' },
      { id: 21, state: 'broken' },
    ]);
    expect(selected?.fingers[5].to).toEqual({ id: 42, state: 'right' });
    expect(selected?.fingers[3].to).toEqual({ id: 21, state: 'broken' });
  });

  test('may be one that is down', () => {
    const ring = ringWith();
    ring.fail(8);
    expect(pictureOf(ring, ring.process(8).address).selected).toMatchObject({ id: 8 });
  });
});

test('is JSON as it stands', () => {
  const view = pictureOf(ringWith({ files: { perPeer: 1 } }), 0);
  expect(JSON.parse(JSON.stringify(view))).toEqual(view);
});

const GIVEN_IDS = [0, 16, 17, 32, 48];
const LOOKUP: Operation = { kind: 'lookup', key: 40 };
const upTo = (count: number) => Array.from({ length: count }, (_, i) => i);

function viewOf(moment: Moment, focus: Partial<ViewFocus> = {}, ids = GIVEN_IDS) {
  const { world, judged } = worldOf(ids, moment);
  return chord.view(world, judged, { selected: null, ...focus });
}

describe('a view', () => {
  test('has at most 32 keys on an arc', () => {
    expect(viewOf({ placed: upTo(40) }, {}, [63]).peers[0]).toMatchObject({ keys: upTo(32), files: 40 });
  });

  test('knows the operation that each lookup on its way serves', () => {
    const hop = (kind: 'nextHop' | 'nextFingerHop', key: number): Message => ({
      kind,
      key,
      avoid: [],
      dead: -1,
      initiator: p(0),
      trail: { peer: p(16), before: null },
    });
    const find = (kind: 'findSuccessor' | 'findFinger', key: number): Message => ({
      kind,
      key,
      initiator: p(0),
      lookup: 0,
      hops: 1,
      predecessor: null,
      trail: null,
    });
    const operations: Operation[] = [
      { kind: 'info' },
      { kind: 'upload', file: file(42) },
      { kind: 'download', key: 41, name: 'f41' },
      LOOKUP,
    ];
    const pending = [
      recordOf(16, LOOKUP),
      ...operations.map((operation, i) => recordOf(0, operation, null, null, i + 1)),
    ];
    const messages = [
      hop('nextHop', 40),
      find('findSuccessor', 41),
      hop('nextHop', 42),
      hop('nextHop', 43),
      hop('nextFingerHop', 40),
      find('findFinger', 40),
      { kind: 'ping' } as const,
    ];
    expect(viewOf({ pending, flying: messages.map((message) => [0, 32, message]) }).lookups).toEqual([
      { operation: 4, key: 40, path: [0, 16, 32], isMaintenance: false },
      { operation: 3, key: 41, path: [0, 32], isMaintenance: false },
      { operation: 2, key: 42, path: [0, 16, 32], isMaintenance: false },
      { operation: null, key: 43, path: [0, 16, 32], isMaintenance: false },
      { operation: null, key: 40, path: [0, 16, 32], isMaintenance: true },
      { operation: null, key: 40, path: [0, 32], isMaintenance: true },
    ]);
  });

  test('follows an operation by its messages, and then by its route', () => {
    const legs = (
      [
        [16, 'nextHop'],
        [16, 'nextHop'],
        [17, 'ping'],
        [32, 'findSuccessor'],
      ] as const
    ).map(([to, message]) => ({ from: 0, to, message, kind: 'request' as const, subject: null }));
    const followed = [
      recordOf(0, { kind: 'upload', file: file(40) }),
      recordOf(0, LOOKUP, found(40, 48, 17), 'correct'),
      recordOf(0, { kind: 'info' }),
    ];
    expect(followed.map((one) => viewOf({}, { followed: one, legs }).followed)).toEqual([
      { key: 40, way: [0, 16, 32], verdict: null },
      { key: 40, way: [0, 17, 48], verdict: 'correct' },
      null,
    ]);
  });
});

test('a member without a list has no arc to a successor', () => {
  const { world, judged } = worldOf([0, 16], { peers: { 0: { list: [] } } });
  expect(chord.view(world, judged, { selected: null }).peers.map(({ successor }) => successor)).toEqual([
    null,
    { id: 0, state: 'right' },
  ]);
});

test('the only member is the right successor of a peer that has crashed', () => {
  const { world, judged } = worldOf([0, 16], { peers: { 0: DOWN } });
  expect(chord.view(world, judged, { selected: 0 }).selected?.successors).toEqual([
    { id: 16, state: 'right' },
    { id: 0, state: 'broken' },
  ]);
});
