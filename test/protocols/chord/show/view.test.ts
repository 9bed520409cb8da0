// The picture as plain data.

import { describe, expect, test } from 'vitest';
import type { JudgeState } from '../../../../protocols/chord/judge/state.ts';
import { type RingView, viewRing } from '../../../../protocols/chord/show/view.ts';
import { Ring } from '../ring.ts';
import { DOWN, worldOf } from '../stub-world.ts';

const IDS = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56];
const ringWith = (settings: Readonly<Record<string, unknown>> = {}) =>
  Ring.manual('paper', 6, IDS, { successors: 2, replicas: 2, ...settings });

function pictureOf({ simulation }: Ring, selected: number | null = null): RingView {
  return viewRing(simulation.world, simulation.judged as JudgeState, { selected });
}

const peerAt = (view: RingView, id: number) => view.peers.find((peer) => peer.id === id);

describe('the ring', () => {
  test('has the peers by identifier, with pointers that are right', () => {
    const view = pictureOf(ringWith());
    expect(view).toMatchObject({ ringSize: 64, members: 10, rings: 1, selected: null });
    expect(view.peers.map(({ id }) => id)).toEqual(IDS);
    for (const { successor, onRing } of view.peers) {
      expect(successor?.state).toBe('right');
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
    expect(peerAt(view, 21)?.successor).toEqual({ id: 32, state: 'stale' });
    expect(pictureOf(ring, ring.process(21).address).selected?.predecessor).toEqual({ id: 14, state: 'broken' });
    expect(peerAt(view, 26)).toMatchObject({ phase: 'member', onRing: false });
  });

  test('keeps those that crashed and leaves out those that left', () => {
    const ring = ringWith().leave(14);
    ring.fail(21);
    expect(pictureOf(ring).peers.map(({ id }) => id)).toEqual(IDS.filter((id) => id !== 14));
  });

  test('has the keys as dots on the arc of the peer in charge', () => {
    const view = pictureOf(ringWith().at(1, 'upload', { file: 'K24', key: 24 }));
    expect(peerAt(view, 32)).toMatchObject({ keys: [24] });
    expect(peerAt(view, 38), 'a copy is no dot').toMatchObject({ keys: [] });
  });
});

describe('the selected peer', () => {
  test('has its predecessor and its list', () => {
    const ring = ringWith();
    const { selected } = pictureOf(ring, ring.process(8).address);
    expect(selected).toMatchObject({ id: 8, predecessor: { id: 1, state: 'right' } });
    expect(selected?.successors.map(({ id }) => id)).toEqual([14, 21]);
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

test('an arc has at most 32 keys', () => {
  const upTo = (count: number) => Array.from({ length: count }, (_, i) => i);
  const { world, judged } = worldOf([63], { placed: upTo(40) });
  expect(viewRing(world, judged, { selected: null }).peers[0].keys).toEqual(upTo(32));
});

test('a member without a list has no arc to a successor', () => {
  const { world, judged } = worldOf([0, 16], { peers: { 0: { list: [] } } });
  expect(viewRing(world, judged, { selected: null }).peers.map(({ successor }) => successor)).toEqual([
    null,
    { id: 0, state: 'right' },
  ]);
});

test('the only member is the right successor of a peer that has crashed', () => {
  const { world, judged } = worldOf([0, 16], { peers: { 0: DOWN } });
  expect(viewRing(world, judged, { selected: 0 }).selected?.successors).toEqual([
    { id: 16, state: 'right' },
    { id: 0, state: 'broken' },
  ]);
});
