import { expect, test } from 'vitest';
import { news, supernode } from '../../../../lib/systems.ts';
import { simulate } from '../../../../lib/test.ts';
import { findWarnings } from '../../../../sim/report/warnings/table.ts';
import { runCalls } from '../../../support/systems/calls.ts';

const findDiluted = (run) => findWarnings(run, 'report').find(({ kind }) => kind === 'diluted load');
const phase = (from: string, until: string) => ({ call: { by: 1, clients: 4, from, until } });
const BOTH = ['utilization', 'calls per second'];

test.each([
  ['a batch', { clients: 4, count: 100, from: '2s' }, {}, ['utilization']],
  ['a load that ends early', { clients: 4, until: '2s' }, {}, BOTH],
  ['a load that begins late', { clients: 4, from: '8s' }, {}, BOTH],
  ['two loads with a gap', {}, { workload: [phase('0s', '1s'), phase('8s', '10s')] }, BOTH],
])('%s dilutes metrics, and the advised window shows the saturated server', (_, load, more, names) => {
  const { metrics, remedy } = findDiluted(runCalls(load, more).run);
  expect(metrics).toEqual(names);
  const measure = { from: remedy['measure.from'], until: remedy['measure.until'] };
  const { run, metric } = runCalls(load, { ...more, measure });
  expect(findDiluted(run)).toBeUndefined();
  expect(metric('utilization', 'mean')).toBeCloseTo(1, 1);
  // One call takes 10 ms.
  expect(metric('calls per second')).toBeCloseTo(100, -1);
});

test.each([
  ['a light load for the whole run', { every: '4s' }, {}],
  ['a short start without load', { rate: '5/s', from: '2s' }, {}],
  ['a burst whose backlog lasts', { every: '1ms', count: 900 }, {}],
  ['a long cool-down', { rate: '5/s' }, { 'cool-down': '1m' }],
  ['a run without service times and clients', { rate: '5/s', until: '1s' }, { processing: undefined }],
])('%s is no diluted load', (_, load, more) => {
  expect(findDiluted(runCalls(load, more).run)).toBeUndefined();
});

test("the warning names a system's own throughput", () => {
  const run = simulate(news, { duration: '30s', workload: { publish: { clients: 2, count: 4, from: '5s' } } }).finish();
  expect(findDiluted(run.simulation).metrics).toEqual(['operations per second']);
});

test('a cool-down that lowers the traffic per second gets a warning, whose advice restores the rate', () => {
  const TRAFFIC = 'bytes sent per node per second';
  const runWith = (keys, measure = {}) =>
    simulate(supernode, {
      variant: 'comparison',
      duration: '30s',
      participants: { peers: { count: 4, files: ['file-{n}'] } },
      workload: { request: { rate: '2/s' } },
      measure: { metrics: [TRAFFIC], ...measure },
      ...keys,
    }).finish();
  const [plain, cooled] = [runWith({}), runWith({ 'cool-down': '30s' })];
  expect(findDiluted(plain.simulation)).toBeUndefined();
  expect(cooled.metric(TRAFFIC) / plain.metric(TRAFFIC)).toBeLessThan(0.9);
  const { metrics, remedy } = findDiluted(cooled.simulation);
  expect(metrics).toEqual([TRAFFIC]);
  const advised = runWith({ 'cool-down': '30s' }, { until: remedy['measure.until'] });
  expect(findDiluted(advised.simulation)).toBeUndefined();
  expect(advised.metric(TRAFFIC) / plain.metric(TRAFFIC)).toBeCloseTo(1, 1);
});
