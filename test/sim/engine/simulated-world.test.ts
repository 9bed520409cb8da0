import { expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';

test.each(['50ms', '{ uniform: [20ms, 90ms] }'])('the first and the wanted messages in flight, with %s', (latency) => {
  const run = new Simulation(
    loadText(`system: greeters\nnodes: 12\nduration: 2s\nnetwork: { latency: ${latency} }`).plan,
  );
  run.runUntil(1_010_000);
  const all = run.world.inFlight().toSorted((a, b) => a.arrivesAtUs - b.arrivesAtUs || a.sequence - b.sequence);
  const isWanted = ({ sequence }: { sequence: number }) => sequence % 17 === 0;
  expect(all).toHaveLength(12 * 11);
  for (const count of [0, 1, 10, 500])
    expect(run.findInFlight(isWanted, count)).toEqual(all.filter((each, index) => index < count || isWanted(each)));
});

test('the list of live processes follows churn, restarts and a rewind', () => {
  const churn =
    'churn: { joins: 1/s, crashes: 1/s }\nfaults: [{ rate: 1/s, crash: { nodes: any, restart: after 2s } }]';
  const run = new Simulation(loadText(`system: greeters\nnodes: 12\nduration: 20s\n${churn}`).plan);
  const { world } = run;
  const scanAll = () => Array.from({ length: world.size }, (_, address) => address).filter((each) => world.alive(each));
  const start = run.snapshot();
  for (let us = 0; us <= 20_000_000; us += 100_000) {
    run.runUntil(us);
    expect(world.listLive()).toEqual(scanAll());
  }
  expect(scanAll().length).toBeLessThan(world.size);
  run.restore(start);
  expect(world.listLive()).toEqual(scanAll());
});
