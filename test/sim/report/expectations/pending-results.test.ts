import { expect, test } from 'vitest';
import { simulate } from '../../../../lib/test.ts';
import { saboteurs } from '../../../support/systems/saboteurs.ts';

/** Three operations succeed. The sabotage strikes the fourth one, which is pending at the end. */
const finish = (sabotage: string, expected: object, more = {}) =>
  simulate(saboteurs, {
    nodes: 2,
    duration: '1m',
    network: { latency: '100ms' },
    config: { sabotage, after: 3 },
    script: ['40s', '41s', '42s', '59900ms'].map((at) => ({ at, ask: { node: 0 } })),
    expect: [expected],
    ...more,
  }).finish();

const EXPECTATIONS = [
  { progress: 'always' },
  { progress: 'stable after 30s' },
  { 'correct results': 'stable after 30s' },
];

test.each(EXPECTATIONS)('%j holds if the last operation succeeds after the end', (expected) => {
  const { report } = finish('none', expected);
  expect(report).toMatchObject({ result: 'passed', operations: [{ pending: 1 }] });
});

test.each(EXPECTATIONS)('%j fails if it hangs, and the cool-down that it names shows that', (expected) => {
  const [{ result, finding }] = finish('hangs', expected).report.expectations;
  expect([result, finding]).toEqual(['failed', expect.stringMatching(/after the end.*1 unfinished ask.*overdue/)]);
  const [, coolDown] = /cool-down: (\w+)/.exec(finding) ?? [];
  const [cooled] = finish('hangs', expected, { 'cool-down': coolDown }).report.expectations;
  expect([cooled.result, cooled.finding]).toEqual(['failed', expect.not.stringContaining('after the end')]);
});

test('an expectation that ends before the run does is not about that operation', () => {
  expect(finish('hangs', { progress: 'always until 50s' }).report.result).toBe('passed');
});
