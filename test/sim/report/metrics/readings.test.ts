import { expect, test } from 'vitest';
import { valuesReport } from '../../../../sim/report/metrics/statistics.ts';
import { reportOf } from '../../../../sim/report/report.ts';
import { runText } from '../../../support/load-text.ts';

test.each(['', 'sample: 1s'])('the statistics of a gauge weigh all times equally, with %j', (sample) => {
  // Nobody removes the five files of the crashed node, so they are stale for the last quarter of the run.
  const simulation = runText(`{ system: supernode, nodes: 2, duration: 4m, faults: { at: 3m, crash: node-1 },
    config: { healthEvery: 1h, forgottenAfter: 2h }, ${sample} }`);
  const { readings } = valuesReport(simulation).find(({ name }) => name === 'stale locations');
  expect(readings).toMatchObject({ min: 0, p50: 0, p90: 5, max: 5, mean: expect.closeTo(5 / 4, 1) });
});

test('a window that is shorter than the period of the readings has one too', () => {
  const windows = ['from: 100s, until: 100100ms', 'from: 200s, until: 200100ms', 'from: 239900ms'];
  const bounds = windows.map((window) => `{ stale locations: { max: { at most: 5 }, ${window} } }`);
  const simulation = runText(`{ system: supernode, nodes: 2, duration: 4m, faults: { at: 3m, crash: node-1 },
    config: { healthEvery: 1h, forgottenAfter: 2h }, expect: [${bounds}] }`);
  const { expectations } = reportOf(simulation, { title: '', file: 'test.yaml', overrides: [] });
  expect(expectations.map(({ measured }) => measured)).toEqual([0, 5, 5]);
});
