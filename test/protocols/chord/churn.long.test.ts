// Whole runs with continuous churn: what holds all the while, and how many lookups succeed under permanent loss.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { chord } from '../../../protocols/chord/index.ts';
import type { ChordTypes } from '../../../protocols/chord/types.ts';
import { MINUTE, type NetworkPlan, planOf, SECOND, Simulation } from '../../../sim/index.ts';
import { eachNth, isFull } from '../../support/long.ts';
import { watching } from '../../support/protocols/runs.ts';

const CHURN_US = 2 * MINUTE;
const QUIET_US = 4 * MINUTE;

function run(
  variant: string,
  seed: number,
  settings: Readonly<Record<string, unknown>>,
  properties: readonly string[],
  guard: boolean,
  network: Partial<NetworkPlan> = {},
): Simulation<ChordTypes> {
  const plan = planOf(chord, {
    variant,
    seed,
    nodes: 14,
    durationUs: CHURN_US + QUIET_US,
    settings: { idBits: 12, successors: 4, replicas: 3, rpcTimeout: '2s', files: { perPeer: 1 }, ...settings },
    network: { latency: { kind: 'exponential', meanUs: 20_000 }, ...network },
    churn: [
      {
        joinsPerSecond: 0.1,
        leavesPerSecond: 0.05,
        crashesPerSecond: 0.05,
        untilUs: CHURN_US,
        keep: 8,
        guard,
      },
    ],
    faultRates: [
      {
        perSecond: 0.02,
        untilUs: CHURN_US - 20 * SECOND,
        action: { kind: 'crash', who: [{ kind: 'any', count: 1 }], restartAfterUs: 10 * SECOND, guard },
      },
    ],
    workload: [
      { operation: 'lookup', arrivals: { kind: 'rate', perSecond: 2 } },
      { operation: 'upload', arrivals: { kind: 'rate', perSecond: 0.1 }, untilUs: CHURN_US },
      { operation: 'download', arrivals: { kind: 'rate', perSecond: 0.5 } },
    ],
    expect: properties.map(watching),
    check: 'event',
  });
  const simulation = new Simulation(plan);
  simulation.run();
  return simulation;
}

test('the corrected protocol keeps its ring all the while', async () => {
  const kept = ['at least one ring', 'at most one ring', 'ordered ring', 'no duplicates', 'ordered successor lists'];
  await fc.assert(
    fc.property(fc.nat(1_000_000), (seed) => {
      const { monitors } = run('correct', seed, {}, kept, true);
      expect(monitors.map(({ name, firstViolation }) => [name, firstViolation])).toEqual(
        kept.map((name) => [name, null]),
      );
    }),
    { numRuns: isFull ? 5 : 1 },
  );
});

// Without retransmission one RPC in seventeen times out, and the original takes that peer for dead.
test.each(
  eachNth(3, [
    ['paper', 'tcp', 0.95],
    ['paper', 'udp', 0.7],
    ['correct', 'tcp', 0.95],
    ['correct', 'udp', 0.95],
  ] as const),
)('%s goes on over a network that loses and doubles packets, %s', (variant, transport, share) => {
  const network: Partial<NetworkPlan> = {
    loss: 0.03,
    duplicate: 0.05,
    requests: { transport, rtoUs: 200_000, retries: 5 },
  };
  for (const routing of isFull ? ['iterative', 'recursive'] : ['recursive']) {
    const { history, counters } = run(variant, 3, { routing }, ['at least one ring'], variant === 'correct', network);
    expect(counters.dropped).toBeGreaterThan(20);
    const lookups = history.filter(({ operation, startUs }) => operation.kind === 'lookup' && startUs > CHURN_US);
    const right = lookups.filter(({ judgement }) => judgement?.verdict === 'correct');
    expect(right.length / lookups.length).toBeGreaterThan(share);
  }
});
