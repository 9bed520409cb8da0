import { describe, expect, test } from 'vitest';
import { gaugeRows, requestRows } from '../../../sim/report/tables.ts';
import { ask, clerksRun, does, script } from '../../support/systems/clerks.ts';

describe('tables', () => {
  test('of requests have a row for each question, also without an answer', () => {
    const run = clerksRun(script(ask('1s', '2ms', 'wrong'), does('2s', 'shout'), ask('3s', '1m', 'fair', 1)));
    expect(requestRows(run).map((row) => row.slice(1))).toEqual([
      ['operation', 'node', 'start_us', 'end_us', 'latency_us', 'verdict', 'right', 'question', 'answer'],
      ['ask', 'clerk-0', 1_000_000, 1_002_000, 2_000, 'wrong', 'false', 'ask', 'done'],
      ['ask', 'clerk-1', 3_000_000, null, null, null, null, 'ask', null],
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
