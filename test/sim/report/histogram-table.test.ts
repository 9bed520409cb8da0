import { describe, expect, test } from 'vitest';
import { listDistributions } from '../../../sim/report/histogram-table.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { ask, clerksRun, script } from '../../support/systems/clerks.ts';

const ABOUT = { title: 'A test', file: 'a.yaml', overrides: [] };
const report = (lines: string, until?: string) => reportOf(clerksRun(lines, until), ABOUT);

describe('distributions', () => {
  const names = (...entries: readonly string[]) =>
    listDistributions(report(script(...entries))).map(({ name }) => name);

  test('have the latency of the good answers only if there are others too', () => {
    expect(names(ask('1s'))).toEqual(['asks latency', 'visits', 'wait']);
    expect(names(ask('1s'), ask('1s', '1ms', 'wrong'))).toEqual([
      'asks latency',
      'asks correct latency',
      'visits',
      'wait',
    ]);
    expect(names(ask('1s', '1ms', 'wrong'))).toEqual(['asks latency', 'visits', 'wait']);
  });

  test('have no latency that is always 0, or was never measured', () => {
    expect(names(ask('1s', '0'))).toEqual(['visits', 'wait']);
    expect(names(ask('1s', '1m'))).toEqual([]);
  });
});

test('a latency of one microsecond has its distribution', () => {
  expect(listDistributions(report(script(ask('1s', '1us'))))[0].name).toBe('asks latency');
});
