// Push-sum: what is never made or lost, what a lost message changes, and how fast the estimates agree.

import { expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import type { JudgeState } from '../../../../protocols/gossip/judge/state.ts';
import { TOPOLOGIES } from '../../../../protocols/gossip/setup/topology.ts';
import type { GossipTypes } from '../../../../protocols/gossip/types.ts';
import { SECOND } from '../../../../sim/index.ts';
import { runs } from '../../../support/long.ts';
import { fc, test as property } from '../../../support/property.ts';
import { type Run, run } from '../../../support/protocols/runs.ts';

interface Options {
  readonly nodes?: number;
  readonly seed?: number;
  readonly seconds?: number;
  readonly loss?: number;
  readonly settings?: Readonly<Record<string, unknown>>;
}

/** The values are 0, 1, 2, … Messages need 50 ms, so that some are on their way at the end. */
function pushSum({
  nodes = 16,
  seed = 1,
  seconds = 40.03,
  loss = 0,
  settings = {},
}: Options): Run<GossipTypes, JudgeState> {
  const quiet = { strategy: 'rumor', publishers: 1, t1: '1d', expiry: 'never', suspicion: 'never' };
  return run(
    gossip,
    {
      nodes,
      seed,
      durationUs: seconds * SECOND,
      settings: { ...quiet, pushSum: { every: '1s' }, ...settings },
      network: { loss },
    },
    { watch: ['means accurate'] },
  );
}

/** What all peers and messages have together. */
function total({ simulation: { world } }: Run<GossipTypes, JudgeState>): {
  readonly sum: number;
  readonly weight: number;
} {
  const ofPeers = Array.from({ length: world.size }, (_, address) => world.process(address).state.pushSum);
  const onTheWay = world.inFlight().map(({ message }) => message as GossipTypes['Message']);
  const parts = [...ofPeers, ...onTheWay.filter(({ kind }) => kind === 'share')] as { sum: number; weight: number }[];
  return {
    sum: parts.reduce((sum, part) => sum + part.sum, 0),
    weight: parts.reduce((sum, part) => sum + part.weight, 0),
  };
}

property.prop(
  [
    fc.constantFrom(...TOPOLOGIES),
    fc.integer({ min: 2, max: 20 }),
    fc.integer({ min: 1, max: 3 }),
    fc.constantFrom('never', 'rounds', 'arrivals'),
    fc.nat(),
  ],
  { numRuns: runs(20) },
)('without losses, sum and weight are never made or lost', (topology, nodes, fanout, stop, seed) => {
  const { sum, weight } = total(
    pushSum({ nodes, seed, seconds: 10.03, settings: { topology, fanout, pushSum: { every: '1s', stop } } }),
  );
  expect(sum).toBeCloseTo((nodes * (nodes - 1)) / 2, 9);
  expect(weight).toBeCloseTo(nodes, 9);
});

test('a lost message takes its part along: the estimates agree, but on a wrong mean', () => {
  const lossy = pushSum({ loss: 0.1, seconds: 100.03 });
  const { sum, weight } = total(lossy);
  expect(weight).toBeLessThan(16);
  const { world } = lossy.simulation;
  for (let address = 0; address < 16; address++) {
    const { pushSum: part } = world.process(address).state;
    expect((part?.sum ?? 0) / (part?.weight ?? 0)).toBeCloseTo(sum / weight, 3);
  }
  expect(Math.abs(sum / weight - 7.5)).toBeGreaterThan(0.01);
});

test('on a line, the end rule of the exercise fires long before the estimates are right', () => {
  const onLine = (stop: string) =>
    pushSum({ nodes: 10, seconds: 400, settings: { topology: 'line', pushSum: { every: '1s', stop } } });
  expect(onLine('never').summary['rounds until accurate']).toBeGreaterThan(100);
  const stopped = onLine('rounds');
  expect(stopped.summary['rounds until the last stop']).toBeLessThan(50);
  expect(stopped.monitor('means accurate').holds).toBe(false);
});
