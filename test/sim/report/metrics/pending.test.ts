import { expect, test } from 'vitest';
import { simulate } from '../../../../lib/test.ts';
import { chord } from '../../../../protocols/chord/index.ts';
import { SECOND } from '../../../../sim/base/time.ts';
import { saboteurs } from '../../../support/systems/saboteurs.ts';

/** Three operations succeed. At the end, the other two have waited for 40s and 3s. */
const report = (more: object) =>
  simulate(saboteurs, {
    nodes: 2,
    config: { sabotage: 'hangs', after: 3 },
    script: ['1s', '2s', '3s', '20s', '57s'].map((at) => ({ at, ask: { node: 0 } })),
    ...more,
  }).finish().report;

test('the report has the pending operations, with the age of the oldest and the bound', () => {
  const { operations, warnings } = report({});
  expect(operations).toMatchObject([
    { pending: 2, oldestPendingUs: 40 * SECOND, overdue: 1, overdueAfterUs: 10 * SECOND },
  ]);
  expect(warnings).toEqual([expect.stringMatching(/2 pending.*40s.*1 overdue.*10s/)]);
});

test.each([
  // With an overdue operation the bound is missed, whatever becomes of the other one.
  [{}, 3 / 4],
  [{ overdue: '2s' }, 3 / 5],
  [{ overdue: '40s' }, 3 / 5],
  [{ overdue: { ask: 'never' } }, 1],
])('with %j, the share of correct results is %d', (more, share) => {
  expect(report({ ...more, expect: [{ 'asks correct': 1 }] }).expectations[0].measured).toBe(share);
});

test.each([
  [{ 'asks latency': { max: { 'at most': '39s' } } }, 'failed'],
  [{ 'asks latency': { max: { 'at most': '40s' } } }, 'failed'],
  [{ 'asks latency': { p75: { 'at most': '2s' } } }, 'failed'],
  [{ 'asks latency': { p75: { 'at most': '4s' } } }, 'failed'],
  [{ 'asks latency': { p50: { 'at most': '4s' } } }, 'passed'],
  [{ 'asks correct latency': { mean: { 'at most': '5s' } } }, 'failed'],
  [{ 'asks latency': { count: 3 } }, 'passed'],
  [{ 'asks pending': 2 }, 'passed'],
  [{ 'asks oldest pending': '40s' }, 'passed'],
  [{ 'asks overdue': '40%' }, 'passed'],
])('%j has %s', (expectation, result) => {
  expect(report({ expect: [expectation] }).result).toBe(result);
});

test('a latency bound fails if no operation ever ends', () => {
  const expected = [{ 'asks latency': { p50: { 'at most': '1s' } } }];
  expect(report({ config: { sabotage: 'hangs' }, expect: expected })).toMatchObject({
    result: 'failed',
    noSuccess: true,
  });
});

test('a bound on a measure without a statistic applies to its mean', () => {
  const scenario = { nodes: 8, duration: '5s', workload: [{ lookup: { rate: '4/s' } }] };
  const run = simulate(chord, { ...scenario, expect: [{ 'path length': { 'at most': 10 } }] }).finish();
  expect(run.report.expectations).toMatchObject([
    { result: 'passed', measured: run.metric('path length', 'mean'), couldNotFail: null },
  ]);
});
