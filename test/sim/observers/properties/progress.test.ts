import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { supernode, superpeer } from '../../../../lib/systems.ts';
import { simulate } from '../../../../lib/test.ts';
import { SECOND } from '../../../../sim/base/time.ts';
import { runs } from '../../../support/long.ts';
import { copies } from '../../../support/systems/copies.ts';
import { saboteurs } from '../../../support/systems/saboteurs.ts';

const AFTER_FAULT = [{ progress: 'stable within 5s of the last fault' }];
const ISOLATION = [{ at: '5s', isolate: { nodes: 0, for: '20s' } }];
const asks = (more = {}) => ({ ask: { every: '500ms', ...more } });
const asksAt = (...times: string[]) => ({ workload: [], script: times.map((at) => ({ at, ask: { node: 0 } })) });
const start = (scenario: object, system = saboteurs) =>
  simulate(system, { nodes: 2, workload: [asks()], expect: [{ progress: 'always' }], ...scenario });
const verdict = (scenario: object) => start(scenario).finish().report.expectations[0];
const [hangs, refuses] = ['hangs', 'refuses'].map((sabotage) => (after = 0) => ({ config: { sabotage, after } }));

test.each([
  ['passed', 'operations wait only during a fault', { faults: ISOLATION, expect: AFTER_FAULT }],
  ['failed', 'they must not wait then either', { faults: ISOLATION }],
  ['passed', 'their bound is longer than the fault', { faults: ISOLATION, overdue: { ask: '30s' } }],
  [
    'failed',
    'an operation of the fault never ends',
    { faults: ISOLATION, expect: AFTER_FAULT, config: { sabotage: 'never retries' } },
  ],
  [
    'passed',
    'only a paused process has overdue operations',
    { workload: [{ read: { every: '1s' } }], faults: [{ at: '5s', pause: 0 }] },
  ],
  ['passed', 'only a watch waits', { workload: [asks(), { watch: { every: '1s' } }], overdue: '1s' }],
  ['failed', 'a watch has a bound', { workload: [asks(), { watch: { every: '1s' } }], overdue: { watch: '1s' } }],
  ['failed', 'an operation that began just before the end hangs', { ...hangs(1), ...asksAt('1s', '51s') }],
  ['failed', 'the system begins to refuse halfway', refuses(30)],
  ['failed', 'one kind of operation never succeeds', { ...refuses(), workload: [asks(), { read: { every: '1s' } }] }],
  ['failed', 'all of three operations fail', { ...refuses(), ...asksAt('1s', '2s', '3s') }],
  ['undecided', 'the only operation fails', { ...refuses(), ...asksAt('1s') }],
  [
    'undecided',
    'the workload ends before the deadline',
    { workload: [asks({ until: '29s' })], faults: ISOLATION, expect: AFTER_FAULT },
  ],
  ['undecided', 'faults have stopped all processes', { faults: [{ at: '20s', crash: 'all' }], expect: AFTER_FAULT }],
  ['undecided', 'the run is too short for the bound', { ...hangs(2), duration: '8s' }],
  ['failed', 'all processes die', { config: { sabotage: 'dies', after: 40 }, faults: ISOLATION, expect: AFTER_FAULT }],
  [
    'failed',
    'their workloads die with them',
    { config: { sabotage: 'dies', after: 9 }, workload: [asks({ per: 'node' })] },
  ],
  ['failed', 'checks are periodic', { ...hangs(2), check: '7s' }],
])('progress is %s if %s', (result, _, scenario) => {
  expect(verdict(scenario).result).toBe(result);
});

test('an operation becomes overdue at its bound, also between events', () => {
  expect(verdict({ ...hangs(), ...asksAt('1s'), overdue: '3s' }).firstViolatedUs).toBe(4 * SECOND + 1);
});

test('the check does not change the run', () => {
  const [checked, unchecked] = [AFTER_FAULT, []].map((each) => start({ faults: ISOLATION, expect: each }).finish());
  expect(checked.report.run.fingerprint).toBe(unchecked.report.run.fingerprint);
});

test.each([hangs(10), refuses(10)])('a rewound run has the same result: %j', (scenario) => {
  const run = start(scenario).runUntil('15s');
  const checkpoint = run.simulation.snapshot();
  const { expectations } = run.finish().report;
  run.simulation.restore(checkpoint);
  expect(run.finish().report.expectations).toEqual(expectations);
});

test("a system's own property of that name replaces it", () => {
  const own = { ...saboteurs, properties: { progress: saboteurs.properties.safe } };
  expect(start({ ...hangs(), expect: [{ progress: 'sometimes' }] }, own).finish().failures).toEqual([]);
});

test.each([
  [{ expect: [{ progress: 'eventually by 5s' }] }, /period of time/],
  [{ expect: [{ progress: 'always' }, { progress: 'stable after 5s' }] }, /only one/],
  [{ overdue: 'soon' }, /overdue.*duration/],
  [{ overdue: { aks: '1s' } }, /aks/],
])('%j is refused', (scenario, message) => {
  expect(() => start(scenario)).toThrow(message);
});

test.each([
  [undefined, 'failed'],
  ['25%', 'passed'],
  ['20%', 'failed'],
  [{ echo: '20%' }, 'failed'],
  [{ write: 0 }, 'failed'],
])('if a quarter of the operations fail, the error budget %j has %s', (errorBudget, result) => {
  const workload = [{ echo: { every: '1s' } }, { echo: { every: '3s', reply: 'failed' } }];
  expect(start({ workload, ...(errorBudget && { errorBudget }) }, copies).finish().report.result).toBe(result);
});

test.each([{}, { per: 'node' }])('requests for peers that shut themselves down exceed the error budget: %o', (per) => {
  const scenario = {
    ...{ variant: 'described', nodes: 4, duration: '80s', config: { superpeers: 2 }, errorBudget: 0 },
    workload: [{ search: { rate: '1/s', from: '5s', ...per } }],
    faults: [{ at: '10s', crash: 'superpeer-1' }],
    expect: [{ progress: 'stable within 45s of the last fault' }],
  };
  expect(simulate(superpeer, scenario).finish().failures).toEqual([expect.stringContaining('"unserved"')]);
});

test('with a budget of 0%, progress does not pass if lost messages made a request fail', async () => {
  const systems = fc.constantFrom([superpeer, 'search'], [supernode, 'find']);
  const cases = fc.record({ seed: fc.nat(), variant: fc.constantFrom('described', 'hardened') });
  const cuts = fc.record({ nodes: fc.constantFrom('all', 'any'), loss: fc.constant(1) });
  await fc.assert(
    fc.property(systems, cases, cuts, ([system, operation], drawn, degrade) => {
      const workload = [{ [operation]: { rate: '1/s', from: '2s' } }];
      const scenario = { ...drawn, nodes: 3, duration: '20s', workload, faults: [{ at: 0, degrade }], errorBudget: 0 };
      const { operations, result } = start(scenario, system).finish().report;
      const hasFailed = operations.some(({ verdicts }) =>
        verdicts.some(({ verdict }) => /unserved|failed/.test(verdict)),
      );
      expect(hasFailed && result).not.toBe('passed');
    }),
    { numRuns: runs(24) },
  );
});
