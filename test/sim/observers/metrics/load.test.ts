import { expect, test } from 'vitest';
import { collectStatistics } from '../../../../sim/report/metrics/statistics.ts';
import { lookUpMetric } from '../../../../sim/report/metrics/value.ts';
import { calls, runCalls } from '../../../support/systems/calls.ts';

test('the throughput of an overloaded server is its capacity, although its backlog completes in the cool-down', () => {
  const { metric } = runCalls({ every: '5ms' }, { duration: '2s', 'cool-down': '5s', measure: { from: '1s' } });
  expect(metric('calls pending')).toBe(0);
  expect(metric('calls per second')).toBe(100);
  expect(metric('utilization')).toBe(1);
});

test('each period of a time series has its own throughput, utilization and queueing delay', () => {
  const { run } = runCalls({ clients: 3, from: '1s' }, { duration: '3s', measure: { every: '1s' } });
  const read = (fromUs: number) => {
    const statistics = collectStatistics(
      run,
      run.plan.measure.periods.findLast((each) => each.fromUs === fromUs),
    );
    return ['calls per second', 'utilization', 'queueing delay'].map(
      (name) => lookUpMetric(statistics, name, null).value,
    );
  };
  expect(read(0).slice(0, 2)).toEqual([0, 0]);
  expect(read(2e6)).toEqual([100, 1, 20_000]);
});

test('utilization is a share of the time in which the process was up', () => {
  const { metric } = runCalls({ clients: 1, think: '30ms' }, { faults: { at: '2s', crash: 0 } });
  expect(metric('utilization')).toBe(0.25);
});

test('wrong results add nothing to the throughput', () => {
  const judge = { ...calls.judge, verdict: () => ({ verdict: 'wrong' }), verdicts: { wrong: { good: false } } };
  expect(runCalls({ clients: 1 }, { duration: '1s' }, { ...calls, judge }).metric('calls per second')).toBe(0);
});

test("a system's own metric takes precedence over a built-in load metric of the same name", () => {
  const own = { unit: '', description: '' };
  const system = {
    ...calls,
    metrics: { utilization: own, 'calls per second': own },
    summary: () => ({ utilization: 7, 'calls per second': 8 }),
  };
  const { metric } = runCalls({ clients: 1 }, { duration: '1s' }, system);
  expect([metric('utilization'), metric('utilization', 'max'), metric('calls per second')]).toEqual([7, null, 8]);
});

const BATCH = { by: 1, clients: 2, count: 50, from: '1s' };

test.each([
  ['is measured from its first start to its last result', {}, 100],
  ['counts only from the end of the warm-up', { measure: { from: '1200ms' } }, 100],
  ['is 0 if the batch has ended in the warm-up', { measure: { from: '5s' } }, 0],
  ['ignores a later operation of the script', { script: { at: '9s', call: { node: 1 } } }, 100],
  ['counts the time until the end if a result never comes', { faults: { at: '1455ms', crash: 0 } }, 45 / 9],
  ['has no value if the batch takes no time', { processing: [], workload: { call: { clients: 1, count: 1 } } }, null],
  // Three calls of 10 ms, with two pauses between them.
  ['includes the pauses between its operations', { workload: { call: { by: 1, every: '495ms', count: 3 } } }, 3],
  ['leaves out the time between two batches', { workload: [{ call: BATCH }, { call: { ...BATCH, from: '8s' } }] }, 100],
  [
    'is over the whole run beside a workload without `count`',
    { workload: [{ call: BATCH }, { call: { clients: 1, by: 1, from: '8s', until: '8495ms' } }] },
    10,
  ],
])('the throughput of a batch %s', (_, more, expected) => {
  expect(runCalls(BATCH, more).metric('calls per second')).toBe(expected);
});

test('the queueing delay has a value for each message', () => {
  const { metric } = runCalls({ clients: 5, count: 5 }, {});
  const statistics = ['count', 'min', 'mean', 'max'].map((statistic) => metric('queueing delay', statistic));
  expect(statistics).toEqual([5, 0, 20_000, 40_000]);
});
