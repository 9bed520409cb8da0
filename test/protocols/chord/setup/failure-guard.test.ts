import { describe, expect, test } from 'vitest';
import { chord } from '../../../../protocols/chord/index.ts';
import { p } from '../peers.ts';
import { DOWN, type Moment, worldOf } from '../stub-world.ts';

const IDS = [0, 10, 20, 30, 40, 50];

describe('the guard lets a peer fail', () => {
  const mayFail = (id: number, moment: Moment, ids = IDS) => chord.membership.mayFail?.(worldOf(ids, moment).world, id);
  const answer = (to: number, from: number, ...list: number[]): Moment => ({
    flying: [[from, to, { kind: 'neighbours', predecessor: null, successors: list.map(p) }]],
  });

  test('if more than r principals stay', () => {
    expect([mayFail(0, {}, [0, 10, 20, 30]), mayFail(0, {}, [0, 10, 20])]).toEqual([true, false]);
  });

  test('if it is no member', () => {
    expect(mayFail(0, { peers: { 0: { phase: 'joining' } } }, [0, 10])).toBe(true);
  });

  test('unless it is the last live entry of a list', () => {
    expect([mayFail(20, { peers: { 10: DOWN } }), mayFail(40, { peers: { 10: DOWN } })]).toEqual([false, true]);
  });

  test('unless it is the last live entry of a list that is on its way to another live peer', () => {
    expect(mayFail(10, answer(0, 10, -11))).toBe(false);
    expect(mayFail(10, answer(0, 10, 20))).toBe(true);
    expect(mayFail(10, { flying: [[10, 0, { kind: 'notify', peer: p(10) }]] })).toBe(true);
    expect(mayFail(10, { ...answer(40, 10, -11), peers: { 40: DOWN } })).toBe(true);
    expect(mayFail(10, { ...answer(10, 40, -41), peers: { 40: DOWN } })).toBe(true);
  });
});
