// Published counter-examples to the original ring maintenance (Zave, CCR 2012, section 4), step by step, and the same
// steps corrected.

import { describe, expect, test } from 'vitest';
import { Ring } from './ring.ts';

const NECESSARY = ['at least one ring', 'at most one ring', 'ordered ring', 'connected appendages', 'valid ring'];
const LISTS = ['no duplicates', 'ordered successor lists'];
const INVARIANT = ['one live successor', 'sufficient principals', 'inductive invariant'];

function violated(ring: Ring, names: readonly string[]): readonly string[] {
  return names.filter((name) => ring.violation(name) !== null);
}

/** A ring whose every event is checked against what the corrected protocol must keep. */
function corrected(ids: readonly number[], successors: number): Ring {
  return Ring.manual('correct', 6, ids, { successors, replicas: 1 }, (ring) => {
    expect(violated(ring, [...NECESSARY, ...LISTS, ...INVARIANT])).toEqual([]);
  });
}

/** Joins, then makes itself known: it stabilizes and notifies, and then its ring predecessor does. */
function incorporate(ring: Ring, id: number, via: number, predecessor: number): void {
  ring.join(id, via).at(id, 'stabilize').at(predecessor, 'stabilize');
  expect(ring.list(predecessor)[0]).toBe(id);
}

describe('at least one ring', () => {
  test('is lost by the original: a dead candidate displaces the last live entry', () => {
    const ring = Ring.manual('paper', 6, [6, 12], { successors: 1, replicas: 1 });
    ring.join(10, 12);
    expect(ring.list(10)).toEqual([12]);
    expect(ring.predecessor(10)).toBeNull();
    ring.at(10, 'stabilize').at(10, 'notify');
    expect(ring.predecessor(12)).toBe(10);
    expect(ring.fail(10)).toBe(true);
    expect(violated(ring, NECESSARY)).toEqual([]);
    ring.at(6, 'stabilize');
    expect(ring.list(6)).toEqual([10]);
    ring.at(12, 'flush');
    expect(ring.predecessor(12)).toBe(null);
    expect(violated(ring, NECESSARY)).toEqual(['at least one ring', 'connected appendages', 'valid ring']);
    expect(ring.violation('at least one ring')).toBe('no member reaches itself through best successors');
  });

  test('is kept by the corrected: 10 does not answer, so 6 keeps 12', () => {
    const ring = corrected([6, 12], 1);
    ring.join(10, 12);
    expect(ring.list(10)).toEqual([12]);
    expect(ring.predecessor(10)).toBe(6);
    ring.at(10, 'stabilize').at(10, 'notify');
    expect(ring.predecessor(12)).toBe(10);
    expect(ring.fail(10, true), 'the failure is within the assumptions').toBe(true);
    ring.at(6, 'stabilize');
    expect(ring.list(6)).toEqual([12]);
    expect(ring.predecessor(12), 'rectified: 10 is dead').toBe(6);
    ring.at(12, 'flush');
    expect(ring.list(12)).toEqual([6]);
    expect(ring.violation('ideal ring')).toBeNull();
  });
});

describe('ordered ring', () => {
  const newcomers = [
    [5, 0, 0],
    [21, 18, 18],
    [49, 40, 40],
  ] as const;

  test('is lost by the original: lists that were never reconciled skip members', () => {
    const ring = Ring.manual('paper', 6, [0, 18, 40], { successors: 2, replicas: 1 });
    expect([ring.list(0), ring.list(18), ring.list(40)]).toEqual([
      [18, 40],
      [40, 0],
      [0, 18],
    ]);
    for (const [id, via, predecessor] of newcomers) incorporate(ring, id, via, predecessor);
    for (const [id] of newcomers) ring.fail(id);
    expect(violated(ring, ['at least one ring', 'ordered ring'])).toEqual(['ordered ring']);
    ring.each([0, 18, 40], 'update');
    expect([ring.list(0)[0], ring.list(40)[0], ring.list(18)[0]]).toEqual([40, 18, 0]);
    expect(violated(ring, NECESSARY)).toEqual(['ordered ring', 'valid ring']);
    expect(ring.violation('ordered ring')).toBe('0 goes on to 40, past the ring member 18');
  });

  test('is never repaired by the original, however long it stabilizes', () => {
    const ring = Ring.manual('paper', 6, [0, 18, 40], { successors: 2, replicas: 1 });
    for (const [id, via, predecessor] of newcomers) incorporate(ring, id, via, predecessor);
    for (const [id] of newcomers) ring.fail(id);
    ring.each([0, 18, 40], 'update');
    for (let round = 0; round < 10; round++) {
      for (const step of ['flush', 'stabilize', 'reconcile', 'update']) ring.each([0, 18, 40], step);
    }
    expect(ring.violation('ordered ring')).not.toBe(null);
  });

  test('is kept by the corrected: the list comes with the newcomer', () => {
    const ring = corrected([0, 18, 40], 2);
    for (const [id, via, predecessor] of newcomers) incorporate(ring, id, via, predecessor);
    expect(ring.list(0)).toEqual([5, 18]);
    for (const [id] of newcomers) expect(ring.fail(id, true)).toBe(true);
    ring.each([0, 18, 40], 'update');
    for (let round = 0; round < 2; round++) ring.each([0, 18, 40], 'stabilize');
    expect([ring.list(0), ring.list(18), ring.list(40)]).toEqual([
      [18, 40],
      [40, 0],
      [0, 18],
    ]);
  });
});

describe('at most one ring', () => {
  test('is lost by the original: both fall back on themselves', () => {
    const ring = Ring.manual('paper', 6, [25, 60], { successors: 2, replicas: 1 });
    expect([ring.list(25), ring.list(60)]).toEqual([
      [60, 25],
      [25, 60],
    ]);
    incorporate(ring, 19, 60, 60);
    incorporate(ring, 31, 25, 25);
    ring.fail(19);
    ring.fail(31);
    ring.each([25, 60], 'update');
    expect([ring.list(25)[0], ring.list(60)[0]]).toEqual([25, 60]);
    expect(violated(ring, NECESSARY)).toEqual(['at most one ring', 'valid ring']);
    expect(ring.violation('at most one ring')).toBe('2 separate rings, through 25, 60');
  });

  test('the corrected does not start from fewer than r + 1 members', () => {
    expect(() => Ring.manual('correct', 6, [25, 60], { successors: 2 })).toThrow(/successors \+ 1 = 3/);
  });

  test('with r = 1 the environment may not let both fail: each is another peer’s last live entry', () => {
    const ring = corrected([25, 60], 1);
    incorporate(ring, 19, 60, 60);
    incorporate(ring, 31, 25, 25);
    expect([ring.fail(19, true), ring.fail(31, true)]).toEqual([false, false]);
  });

  test('with r = 2 and a third principal the corrected keeps one ring', () => {
    const ring = corrected([25, 45, 60], 2);
    incorporate(ring, 19, 60, 60);
    incorporate(ring, 31, 25, 25);
    expect([ring.fail(19, true), ring.fail(31, true)]).toEqual([true, true]);
    ring.each([25, 45, 60], 'update');
    for (let round = 0; round < 2; round++) ring.each([25, 45, 60], 'stabilize');
    expect(ring.violation('ideal pointers')).toBe(null);
  });
});

describe('the guard', () => {
  test('lets no peer fail that is a last live entry, or one principal too few', () => {
    const ring = corrected([10, 20, 30, 40], 2);
    expect(ring.fail(20, true)).toBe(true);
    expect(ring.fail(30, true), 'three principals are needed').toBe(false);
    ring.each([10, 40, 30], 'stabilize').each([10, 40, 30], 'stabilize');
    expect(ring.violation('ideal pointers')).toBe(null);
    expect(ring.fail(30, true)).toBe(false);
  });
});
