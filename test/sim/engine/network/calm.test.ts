import { expect, test } from 'vitest';
import { simulate } from '../../../../lib/test.ts';
import { copies } from '../../../support/systems/copies.ts';

const start = (network: object, faults = []) =>
  simulate(copies, {
    nodes: 2,
    duration: '20s',
    network: { ...network, calm: '10s' },
    workload: [{ write: { every: '100ms' } }],
    faults,
  });

test.each([
  { loss: '50%' },
  { duplicate: '50%' },
  { bursts: { loss: '50%', length: 3 } },
  { links: [{ between: [0, 1], loss: '50%' }] },
  { latency: { exponential: '90ms' } },
  { latency: { pareto: { minimum: '90ms', shape: 1 } } },
])('only in the calm phase of %j, each message is in flight once, for at most 90ms', (network) => {
  const { simulation } = start(network);
  const isCalmFrom = (fromUs: number) => {
    simulation.runUntil(fromUs);
    const delaysUs = new Map();
    const sent = simulation.counters.sent;
    while (simulation.nowUs < fromUs + 5_000_000 && simulation.step())
      for (const { sequence, sentAtUs, arrivesAtUs } of simulation.world.inFlight())
        if (sentAtUs > fromUs) delaysUs.set(sequence, arrivesAtUs - sentAtUs);
    return delaysUs.size === simulation.counters.sent - sent && Math.max(...delaysUs.values()) <= 90_000;
  };
  const checkpoint = simulation.snapshot();
  expect(isCalmFrom(10_000_000)).toBe(true);
  simulation.restore(checkpoint);
  expect(isCalmFrom(0)).toBe(false);
});

test('deadlines count from the calm phase', () => {
  expect(start({}).finish().simulation.lastDisturbanceUs).toBe(10_000_000);
});

test('a fault still loses packets in the calm phase', () => {
  expect(
    start({}, [{ at: '15s', degrade: { loss: 1 } }])
      .finish()
      .violation('converged'),
  ).toMatch(/\((149|150) against 200\)/);
});
