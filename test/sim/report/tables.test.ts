import { describe, expect, test } from 'vitest';
import { gaugeRows, requestRows } from '../../../sim/report/tables.ts';
import { ask, clerksRun, does, script } from '../../support/systems/clerks.ts';

describe('tables', () => {
  test('of requests have a row for each question, also without an answer', () => {
    const run = clerksRun(script(ask('1s', '2ms', 'wrong'), does('2s', 'shout'), ask('3s', '1m', 'fair', 1)));
    expect(requestRows(run).map((row) => row.slice(1))).toEqual([
      ['operation', 'node', 'start_us', 'end_us', 'latency_us', 'verdict', 'right', 'question', 'answer', 'why'],
      ['ask', 'clerk-0', 1_000_000, 1_002_000, 2_000, 'wrong', 'false', 'ask', 'done', 'it lied'],
      ['ask', 'clerk-1', 3_000_000, null, null, null, null, 'ask', null, null],
    ]);
  });

  test('of requests say that one without a result is not right, and give an unserved one no latency', () => {
    const entries = [ask('1s', '1h', 'fair'), ask('2s', '1h', 'fair', 1), ask('4s', '2ms', 'fair', 1)];
    const run = clerksRun(`${script(...entries)}faults: { at: 3s, crash: clerk-1 }\noverdue: 5s`);
    expect(
      requestRows(run)
        .slice(1)
        .map((row) => [row[0], ...row.slice(5, 8)]),
    ).toEqual([
      [0, null, 'overdue', 'false'],
      [1, 1_000_000, 'aborted', 'false'],
      [null, null, 'unserved', 'false'],
    ]);
  });

  test('of gauges have names that R accepts', () => {
    const values = { '(Keys / host)': [1, 2], '2 hops': [null, 3] };
    expect(gaugeRows({ periodUs: 5, timesUs: [4, 9], values })).toEqual([
      ['time_us', 'keys_host', 'n_2_hops'],
      [4, 1, null],
      [9, 2, 3],
    ]);
  });
});
