/**
 * A recovery time must not be 0 while clients suffer. Each server meets all faults that take it away
 * from the others, and the oracle is what its clients see: bad results, or a wait for a timeout.
 */

import { describe, expect, test } from 'vitest';
import { runText } from '../../support/load-text.ts';
import { isFull } from '../../support/long.ts';
import { readMetric } from '../../support/sim/metrics.ts';
import { HEALTHY, measure } from './runs.ts';

/**
 * For each server, the processes on which its service depends. The index systems time their indexes,
 * which stay accurate if only the servers are partitioned from each other.
 */
const DEPENDENCIES = {
  news: {
    'commission1-1': ['commission1', 'database'],
    commission1: ['node', 'agent', 'client'],
    primary: ['standby', 'node', 'agent'],
    agent1: ['commission1', 'database', 'client'],
  },
  supernode: { 'supernode-1': ['node'] },
  superpeer: { 'superpeer-1': ['peer', 'balancer'] },
  chord: { n1: ['n2'] },
};

/** Shorter than most timeouts, longer than all, and to the end of the run. */
const LENGTHS = isFull ? [3, 30, undefined] : [undefined];

function listFaults(nodes: string, dependencies: readonly string[], seconds?: number): readonly object[] {
  const [restart, length] = seconds === undefined ? [] : [`after ${seconds}s`, `${seconds}s`];
  return [
    ...['crash', 'crashHost'].map((kind) => ({ [kind]: { nodes, restart } })),
    ...['pause', 'isolate'].map((kind) => ({ [kind]: { nodes, for: length } })),
    ...dependencies.map((other) => ({ partition: { between: [nodes, other], for: length } })),
  ];
}

describe.each(Object.entries(DEPENDENCIES))('%s', (system, servers) => {
  const { workload, ...healthy } = HEALTHY[system];

  /** The convergence time, and the operations that began after its clock. */
  function run(faults: readonly object[], seconds = 0) {
    const simulation = runText(
      JSON.stringify({
        ...{ system, variant: 'hardened', nodes: 8, network: { latency: '20ms' }, ...healthy },
        ...{ duration: `${20 + seconds}s`, 'cool-down': '8s', measure: { metrics: ['convergence time'] } },
        workload: { [Object.keys(workload[0])[0]]: { rate: '3/s', from: '10s' } },
        faults: faults.map((fault) => ({ at: '12s', ...fault })),
      }),
    );
    const { plan, world, lastDisturbanceUs } = simulation;
    const operations = [...world.ended(), ...world.pending()]
      .filter(({ startUs }) => startUs >= (lastDisturbanceUs ?? 0))
      .map(({ judgement, startUs, endUs }) => ({
        isGood: plan.system.judge.verdicts[judgement?.verdict]?.good === true,
        us: (endUs ?? Infinity) - startUs,
      }));
    return { timeUs: readMetric(simulation, 'convergence time'), operations };
  }

  const slowestUs = Math.max(...run([]).operations.map(({ us }) => us));

  test.each(Object.entries(servers))(
    'the convergence time is not 0 while clients suffer from %s',
    (server, others) => {
      const harmful = LENGTHS.flatMap((seconds) =>
        listFaults(server, others, seconds).flatMap((fault) => {
          const { timeUs, operations } = run([fault], seconds);
          return operations.some(({ isGood, us }) => !isGood || us > slowestUs + 1e6) ? { fault, timeUs } : [];
        }),
      );
      expect(harmful.length).toBeGreaterThan(1);
      expect(harmful.filter(({ timeUs }) => timeUs === 0)).toEqual([]);
    },
    60_000,
  );
});

// The peers suspect each other after 15 s, and forget each other after 25 s.
test.each(
  [20, 40].flatMap((seconds) => [
    [{ isolate: { nodes: 'n1', for: `${seconds}s` } }],
    [{ partition: { between: ['0-3', 'rest'], for: `${seconds}s` } }],
  ]),
)('after %j, gossip peers need at least one message to trust each other again', (fault) => {
  const name = 'time until no false suspicion';
  const changes = { faults: { at: '12s', ...fault }, workload: [], duration: '55s', 'cool-down': '10s' };
  const { value } = measure('gossip', [{ name }], changes)[name];
  expect(value).toSatisfy((us: number) => us >= 20_000 && us < 10e6);
});
