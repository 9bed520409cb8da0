// Two rules for the models of all hardened variants:
// 1. If a reachable process can serve a request, the request is served.
// 2. Below capacity, throughput returns after a disturbance, unless retries saturate a link.

import fc from 'fast-check';
import { expect } from 'vitest';
import { type ProtocolTypes, SECOND } from '../../../sim/index.ts';
import { type Call, describeCall, guarantee, type Observed } from './model-based.ts';
import type { AnySystem } from './runs.ts';

/** Rule 1. @param calls those that a reachable process can serve, according to the script alone. */
export function expectServed<P extends ProtocolTypes>(run: Observed<P>, calls: readonly Call<P>[] = run.calls): void {
  expect(calls.length, 'requests that can be served').toBeGreaterThan(0);
  for (const call of calls) {
    if (call.outcome === null || call.outcome.kind === 'failed') expect.fail(`Not served: ${describeCall(call)}`);
    run.expectJudgeAgrees(call);
  }
}

/** Rule 2: each request that began in this period is served. Let the load go on after the period. */
export function expectThroughputReturns<P extends ProtocolTypes>(run: Observed<P>, fromS: number, untilS: number) {
  const late = run.calls.filter(({ startUs }) => startUs >= fromS * SECOND && startUs < untilS * SECOND);
  expectServed(run, late);
  // A request that its process did not accept is no call: the workload gives it to another process.
  const { unserved } = run.simulation.requestsIn({ fromUs: fromS * SECOND, untilUs: untilS * SECOND });
  expect(unserved, 'unserved requests').toEqual([]);
}

/**
 * Defines a test of rule 2 as a user first tries it: with the default settings, size and network, and with a fault
 * that hits the processes while they start. The other tests are faster with small networks and short periods.
 */
export function recoversWithDefaults<P extends ProtocolTypes, J>(
  system: AnySystem<P, J>,
  parts: { variant: string; targets: readonly string[]; operations: readonly string[]; withinS: number },
): void {
  const faultEndS = 15;
  const fromS = faultEndS + parts.withinS;
  guarantee('the default network recovers from a fault at its start', {
    system,
    numRuns: 2,
    describedMayPass: 'it tests the size and the settings; the tests of small networks tell the variants apart',
    cases: fc.noBias(
      fc.record({
        seed: fc.nat(999),
        fault: fc.constantFrom(0, 0, 0.125, 0.25, 0.375).chain((atS) => disturbance(parts.targets, atS, faultEndS)),
      }),
    ),
    scenario: ({ seed, fault }) => `variant: ${parts.variant}, seed: ${seed}, duration: ${fromS + 15}s,
      workload: [${parts.operations}], faults: [${fault}]`,
    check: (run) => expectThroughputReturns(run, fromS, fromS + 10),
  });
}

/** For rule 1: a fault without `at`, after which the client never reaches these servers again. */
export function lossOf(servers: readonly string[], client: string): fc.Arbitrary<string> {
  return fc.constantFrom(
    ...['crash', 'crashHost', 'pause', 'isolate'].map((kind) => `${kind}: [${servers}]`),
    `partition: [[${client}], [${servers}]]`,
  );
}

/** For rule 2: a fault of one of these selectors in this period. */
export function disturbance(targets: readonly string[], fromS: number, untilS: number): fc.Arbitrary<string> {
  const kind = fc.constantFrom(
    'pause: { for:',
    'isolate: { for:',
    'crash: { restart: after',
    'crashHost: { restart: after',
    'degrade: { latency: 700ms, for:',
    'degrade: { loss: 50%, for:',
    'disk: { latency: 1s, for:',
    // A slow process: its timers take twice as long.
    'skew: { drift: -500000, for:',
  );
  return fc
    .noBias(fc.tuple(kind, fc.constantFrom(...targets)))
    .map(([head, nodes]) => `{ at: ${fromS}s, ${head} ${untilS - fromS}s, nodes: ${nodes} } }`);
}
