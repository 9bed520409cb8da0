import { describe, expect, test } from 'vitest';
import { describeMetric } from '../../../../sim/report/metrics/operations.ts';
import { collectStatistics } from '../../../../sim/report/metrics/statistics.ts';
import { lookUpMetric, measureMetric } from '../../../../sim/report/metrics/value.ts';
import type { Statistic } from '../../../../sim/scenario/plan.ts';
import { ask, clerks, clerksReport, clerksRun, does, script } from '../../../support/systems/clerks.ts';

/** Two seconds of warm-up. The second clerk crashes at 1.5s and at 6s, and is away in between for a while. */
const BUSY = `measure: { from: 2s }
faults:
  - { at: 1500ms, crash: { nodes: 1, restart: after 1s } }
  - { at: 6s, crash: 1 }
${script(
  ask('1s'),
  ask('1s', '1ms', 'wrong'),
  ask('1s', '1s', 'correct', 1),
  ask('1s', '1m'),
  ask('2s', '1m'),
  ask('3s', '30ms'),
  ask('3s', '10ms', 'fair'),
  ask('3s', '20ms', 'fair'),
  ask('3s', '50ms', 'fair'),
  ask('3s', '60ms', 'fair'),
  ask('3s', '70ms', 'fair'),
  ask('4s', '5ms', 'stale'),
  ask('5s', '5ms', 'stale'),
  ask('5s', '2s', 'correct', 1),
  ask('7s', '1ms', 'correct', 1),
)}`;

describe('a metric', () => {
  type Row = readonly [name: string, statistic: Statistic | null, value: object];
  const SINGLE = { value: null, unit: '', why: expect.stringContaining('single number') };
  const mean = (value: number) => ({ value, unit: 'us', remark: 'on average' });
  const NOTHING = { value: null, unit: '', why: 'nothing was measured' };

  function has(lines: string, rows: readonly Row[]): void {
    const simulation = clerksRun(lines);
    const numbers = collectStatistics(simulation);
    const found = rows.map(([name, statistic]) => [
      name,
      statistic,
      measureMetric(simulation, numbers, name, statistic),
    ]);
    expect(found).toEqual(rows);
  }

  test('has the expected value and unit in a scripted run with many verdicts and a crash', () => {
    has(BUSY, [
      ['asks', null, { value: 10, unit: '' }],
      ['asks judged', null, { value: 10, unit: '' }],
      ['asks judged', 'max', SINGLE],
      ['asks fair', null, { value: 0.5, unit: 'ratio', counts: [5, 10] }],
      ['asks fair', 'max', SINGLE],
      ['asks wrong', null, { value: 0, unit: 'ratio', counts: [0, 10] }],
      ['asks unserved', null, { value: 0.1, unit: 'ratio', counts: [1, 10] }],
      ['asks unheard of', null, NOTHING],
      ['asks latency', 'min', { value: 5_000, unit: 'us' }],
      ['asks latency', 'count', { value: 8, unit: '' }],
      ['asks latency', null, mean(250_000 / 8)],
      ['asks correct latency', 'min', { value: 10_000, unit: 'us' }],
      ['asks correct latency', null, mean(240_000 / 6)],
      ['asks first bad answer', null, { value: 2_005_000, unit: 'us' }],
      ['asks time to correct answer', null, { value: 70_000, unit: 'us' }],
      ['asks time to correct answer', 'max', SINGLE],
      ['wait', 'max', { value: 70_000, unit: 'us' }],
      ['wait', null, mean(250_000 / 8)],
      ['doors', null, { value: 1, unit: 'doors' }],
      ['doors', 'mean', { value: 1, unit: 'doors' }],
      ['time to open', null, { value: 0, unit: 'us' }],
      ['time to open', 'max', SINGLE],
      ['time to open', 'count', { value: 0, unit: '' }],
      ['time to close', null, { value: null, unit: 'us', why: 'it did not happen', isUnended: true }],
    ]);
  });

  test('of a run without questions', () => {
    has('', [
      ['asks correct', null, { value: null, unit: 'ratio', why: 'no asks have ended' }],
      ['asks first bad answer', null, { value: null, unit: 'us', why: 'no asks have ended' }],
      ['asks latency', 'max', { value: null, unit: 'us', why: 'no asks were completed' }],
      ['asks latency', 'count', { value: 0, unit: '' }],
      ['asks correct latency', 'max', { value: null, unit: 'us', why: 'no asks had a good verdict' }],
      ['asks time to correct answer', null, NOTHING],
    ]);
  });

  test('of a run whose only question no process took', () => {
    const why = 'fewer than half of the asks had a good verdict';
    has(`faults: { at: 1s, crash: 0 }\n${script(ask('2s'))}`, [
      ['asks unserved', null, { value: 1, unit: 'ratio', counts: [1, 1] }],
      ['asks first bad answer', null, { value: null, unit: 'us', why: 'no asks have ended' }],
      ['asks time to correct answer', null, { value: null, unit: 'us', why, isUnended: true }],
    ]);
  });

  test('of a run with one right answer and one question that no process took', () => {
    has(`measure: { from: 1s }\nfaults: { at: 1s, crash: 1 }\n${script(ask('2s'), ask('2s', '1ms', 'fair', 1))}`, [
      ['asks correct', null, { value: 0.5, unit: 'ratio', counts: [1, 2] }],
      ['asks first bad answer', null, { value: 9_000_000, unit: 'us', isUnended: true }],
      ['asks time to correct answer', null, { value: 1_000, unit: 'us' }],
    ]);
  });

  test('of a run that ends with a false property', () => {
    const why = 'there is no value: "open" is false since 3s';
    has(`expect: { open: always }\n${script(does('3s', 'close'))}`, [
      ['time to open', null, { value: null, unit: 'us', why, isUnended: true }],
      ['time to open', 'count', { value: 0, unit: '' }],
      ['doors', null, { value: null, unit: 'doors', why: 'there were no values to compute it from' }],
    ]);
  });

  test('is never negative if the run ends in its warm-up', () => {
    const numbers = collectStatistics(clerksRun(script(ask('1s'))));
    const early = { ...numbers, measured: { fromUs: 5, untilUs: 3 } };
    expect(lookUpMetric(early, 'asks first bad answer', null).value).toBe(0);
  });

  test('that the system does not define has no unit and no description', () => {
    expect(describeMetric(clerks, 'other')).toEqual({ unit: '', description: '' });
  });
});

describe('values', () => {
  const LINES = `measure: { from: 2s }\nsample: 1s\n${script(does('6s', 'close'))}`;

  test('say from when they count, and what they wait for', () => {
    const values = clerksReport(LINES).values.map(({ description, unit, readings, ...rest }) => ({
      ...rest,
      readings: readings?.count,
    }));
    expect(values).toEqual([
      { name: 'age', kind: 'summary', value: 10_000_000, fromUs: 0, readings: 8 },
      { name: 'time to open', kind: 'summary', value: null, fromUs: 2_000_000, property: 'open' },
      { name: 'time to close', kind: 'summary', value: null, fromUs: 2_000_000, unended: true },
      { name: 'doors', kind: 'gauge', value: null, fromUs: 2_000_000, readings: 4 },
    ]);
  });

  test('have a reading that is exactly at the end of the warm-up', () => {
    const simulation = clerksRun('sample: 1s');
    const { timesUs } = simulation.series;
    const later = clerksRun(`sample: 1s\nmeasure: { from: ${timesUs.at(-3)}us }`);
    expect(later.series.timesUs).toEqual(timesUs);
    expect(lookUpMetric(collectStatistics(later), 'doors', 'count').value).toBe(3);
  });

  test('that are no numbers are null in the series', () => {
    expect(clerksReport(LINES).series.values.doors).toEqual([1, 1, 1, 1, 1, 1, null, null, null, null]);
  });
});

test('a bound on a convergence time fails if the property stays false for longer', () => {
  const resultWith = (lines: string) => clerksReport(`expect: { time to open: { at most: 5s } }\n${lines}`).result;
  expect(resultWith('')).toBe('passed');
  expect(resultWith(script(does('3s', 'close')))).toBe('failed');
});
