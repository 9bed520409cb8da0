// Keys move to newcomers, and lost replicas are made again.

import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { eachNth } from '../../../support/long.ts';
import { Ring } from '../ring.ts';

const IDS = [5, 15, 25, 35, 45, 55];

describe.each(eachNth(2, ['paper', 'correct']))('repair, %s', (variant) => {
  const running = (replicas = 3) =>
    new Ring({
      variant,
      settings: {
        idBits: 6,
        ids: IDS,
        successors: 3,
        replicas,
        stabilize: '10s',
        repair: '10s',
        files: { perPeer: 3 },
      },
      network: { latency: { kind: 'constant', us: 1000 } },
    });
  const settle = (ring: Ring) => ring.simulation.runUntil(ring.simulation.nowUs + 120 * SECOND);

  test('makes the copies that a crash took', () => {
    const ring = running();
    ring.fail(25);
    expect(ring.violation('keys in place')).not.toBe(null);
    settle(ring);
    expect(ring.violation('keys in place')).toBe(null);
    ring.fail(35);
    settle(ring);
    expect(ring.violation('keys in place')).toBe(null);
    expect(ring.violation('no stored key lost')).toBe(null);
  });

  test('a newcomer gets its keys, and those who have one copy too many drop it', () => {
    const ring = running();
    ring.join(30, 5);
    settle(ring);
    expect(ring.violation('ideal ring')).toBe(null);
    expect(ring.violation('keys in place')).toBe(null);
    const { world } = ring.simulation;
    let copies = 0;
    for (let address = 0; address < world.size; address++) copies += world.process(address).state.store.length;
    expect(copies).toBe((IDS.length + 1) * 3 * 3);
  });

  test('keys move without copies too', () => {
    const ring = running(1);
    ring.join(30, 5);
    settle(ring);
    expect(ring.violation('keys in place')).toBe(null);
    ring.leave(30);
    settle(ring);
    expect(ring.violation('keys in place')).toBe(null);
  });

  test('f neighbours may crash together if there are f + 1 copies', () => {
    const ring = running();
    ring.fail(25);
    ring.fail(35);
    expect(ring.violation('no stored key lost')).toBe(null);
    settle(ring);
    expect(ring.violation('keys in place')).toBe(null);
  });
});
