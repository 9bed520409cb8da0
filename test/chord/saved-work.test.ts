// What judges and peers do not work out again, or do not copy: counted by reads, and by objects that stay the same.
import { describe, expect, test } from 'vitest';
import { chord } from '../../protocols/chord/index.ts';
import { wasSuccessor, withoutMember } from '../../protocols/chord/judge/timeline.ts';
import { toPath } from '../../protocols/chord/lookup.ts';
import { EMPTY_DIRECTORY, NONE, type PeerState } from '../../protocols/chord/state.ts';
import type { ChordWorld } from '../../protocols/chord/types.ts';
import { eagerLeaveNotices } from '../../protocols/chord/variants/described.ts';
import { files, p } from './conversation.ts';
import { worldOf } from './given-world.ts';
import { Script } from './script.ts';

const IDS = [0, 10, 20, 30, 40, 50];

/** The same world, in which each peer has these parts of a state. */
function withStates(world: ChordWorld, change: (state: PeerState) => Partial<PeerState>): ChordWorld {
  const all = Array.from({ length: world.size }, (_, address) => {
    const process = world.process(address);
    return { ...process, state: { ...process.state, ...change(process.state) } };
  });
  return { ...world, process: (address) => all[address] };
}

/** The same value, which tells of each read of this key. */
function watched<T extends object>(value: T, key: string | symbol, onRead: () => void): T {
  return new Proxy(value, {
    get(target, name) {
      if (name === key) onRead();
      return Reflect.get(target, name);
    },
  });
}

describe('the gauges', () => {
  test('read the fingers of each member once, while tables and members stay the same', () => {
    const { world, judged } = worldOf(IDS);
    let reads = 0;
    const counting = withStates(world, ({ fingers }) => ({ fingers: watched(fingers, '5', () => reads++) }));
    const readsAfter = [1, 2, 3].map(() => {
      chord.gauges?.(counting, judged);
      return reads;
    });
    expect(readsAfter).toEqual([6, 6, 6]);
  });

  test.each([
    ['is empty', []],
    ['begins with padding', [-11, 20]],
  ])('stop counting the fingers of a member whose list %s', (_what, list) => {
    const { world, judged } = worldOf(IDS, { peers: { 10: { fingers: [20, 20, 20, 20, null, null] } } });
    const later = withStates(world, ({ me }) => (me.id === 10 ? { successors: list.map(p) } : {}));
    expect([world, later].map((one) => chord.gauges?.(one, judged)['dead fingers'])).toEqual([2 / 12, 0]);
  });

  test('search for rings only if some successor is wrong', () => {
    const searchesIn = (list: readonly number[]) => {
      const { world, judged } = worldOf(IDS, { peers: { 10: { list } } });
      let searches = 0;
      const counting = withStates(world, ({ successors }) => ({
        successors: watched(successors, 'find', () => searches++),
      }));
      chord.gauges?.(counting, judged);
      return searches;
    };
    expect([searchesIn([20, 30]), searchesIn([30, 40])]).toEqual([0, 6]);
  });
});

test.each<[number | null, number[]]>([
  [20, []],
  [30, []],
  [10, [0, 10]],
  [40, [0, 10, 20, 30, 40]],
  [null, IDS],
])('to find a file of 20 that is at %s, the stores of %j are read in full', (holder, expected) => {
  const { world, judged } = worldOf(IDS, { placed: [15] });
  const read: number[] = [];
  const counting = withStates(world, ({ me }) => ({
    store: watched(me.id === holder ? files(15) : [], Symbol.iterator, () => read.push(me.id)),
  }));
  const violation = chord.properties['no stored key lost'].check(counting, judged);
  expect([violation === null, read]).toEqual([holder !== null, expected]);
});

test('the past is not looked at for a peer that is still the successor', () => {
  const first = { members: [10, 20, 30].map(p), changes: null };
  let reads = 0;
  const now = watched(withoutMember(first, p(20)), 'changes', () => reads++);
  expect([wasSuccessor(now, first, 15, p(30)), reads]).toEqual([true, 0]);
  expect([wasSuccessor(now, first, 15, p(20)), reads]).toEqual([true, 1]);
});

describe('empty lists are shared, so that a large ring needs no memory for them', () => {
  test('the path of a lookup without hops', () => {
    expect(toPath(null)).toBe(NONE);
  });

  test('the lookups that a peer waits for, after the last answer', () => {
    const script = Script.still('paper', 6, IDS, { routing: 'recursive', successors: 2 }).at(0, 'lookup', { key: 45 });
    expect(script.outcome).toBe('successor(45) = 50, through 40');
    expect(script.state(0).pending).toBe(NONE);
  });

  test.each(['at join', 'by upload'])('the directory of a peer without files, shared %s', (shared) => {
    const script = Script.still('paper', 6, [0, 10], { files: { shared } });
    expect(script.state(0).directory).toBe(EMPTY_DIRECTORY);
  });

  test('the farewells of the last member', () => {
    expect(eagerLeaveNotices(worldOf([10]).world.process(10).state)).toBe(NONE);
  });

  test('the files of a start without members', () => {
    const { world } = worldOf([3]);
    const outsiders: ChordWorld = {
      ...world,
      size: 3,
      process: (address) => world.process(address < 3 ? address : -1),
    };
    const { placed, timeline } = chord.judge.init(outsiders);
    expect(placed).toBe(NONE);
    expect(timeline.members).toEqual([]);
  });
});
