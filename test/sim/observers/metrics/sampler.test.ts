/** What a run measures: gauges at random instants, and everything from the end of the warm-up on. */
import { describe, expect, test } from 'vitest';
import { SECOND, Simulation } from '../../../../sim/index.ts';
import {
  at,
  does,
  expecting,
  joins,
  MS,
  planFor,
  type RunSpec,
  runToEnd,
} from '../../../support/engine/scripted-runs.ts';
import { tell } from '../../../support/engine/scripted-system.ts';

describe('gauges', () => {
  test('have one sample in each period, at a random time', () => {
    const { series } = runToEnd({ durationUs: 10 * SECOND, actions: [at(2_000, 'crash', 0), joins(4_000, {}, 3)] });
    expect(series.timesUs.map((us) => Math.floor(us / (2 * SECOND)))).toEqual([0, 1, 2, 3, 4]);
    expect(new Set(series.timesUs.map((us) => us % (2 * SECOND))).size).toBe(5);
    expect(series.values.get('live processes')).toEqual([2, 1, 4, 4, 4]);
    expect(series.values.get('lines')).toEqual([2, 2, 5, 5, 5]);
  });

  const OWN = ['live processes', 'messages sent', 'operations begun'];
  const sampled = (spec: RunSpec, gauges: boolean) => [...runToEnd(spec, { gauges }).series.values.keys()];

  test('of the system are read only if something shows or expects them', () => {
    expect(sampled({}, true)).toEqual([...OWN, 'lines']);
    expect(sampled({ expect: expecting('all are up') }, false)).toEqual(OWN);
    expect(sampled({ expect: expecting('lines', 'metric') }, false)).toEqual([...OWN, 'lines']);
  });

  test.each([
    { statistic: null, isRead: false },
    { statistic: 'max', isRead: true },
  ])('in `measure` with the statistic $statistic are read during the run: $isRead', ({ statistic, isRead }) => {
    const measure = { untilUs: Infinity, periods: [], metrics: [{ name: 'lines', statistic }] };
    const run = new Simulation({ ...planFor({}), measure }, { gauges: false });
    run.runUntil(run.plan.durationUs);
    expect(run.gaugeReadings.values.has('lines')).toBe(isRead);
  });

  test('have the same readings without curves', () => {
    const plan = { ...planFor({ durationUs: 10 * SECOND }), isSampleWritten: false };
    const [full, bare] = [true, false].map((curves) => new Simulation(plan, { curves }));
    for (const run of [full, bare]) run.runUntil(plan.durationUs);
    expect([...bare.series.values.keys()]).toEqual(OWN);
    expect(bare.gaugeReadings.values.get('lines')).toEqual(full.gaugeReadings.values.get('lines'));
    expect(bare.gaugeReadings.values.get('lines').length).toBeGreaterThan(10);
  });

  test('count nothing before the warm-up has ended, and all events up to its end belong to it', () => {
    const run = new Simulation(
      planFor({ measureFromUs: 10 * MS, actions: [1, 10, 11].map((ms) => does(ms, 0, tell(1, 1))) }),
    );
    run.runUntil(5 * MS);
    expect(run.summary()).toMatchObject({ sentByKind: { echo: 0 }, processUpUs: 0, measuredFromUs: 10 * MS });
    run.runUntil(20 * MS);
    const before = { sentByKind: { echo: 2 }, gauges: { lines: 4 }, processUpUs: 20 * MS };
    expect(run.summary()).toMatchObject({ sentByKind: { echo: 1 }, processUpUs: 20 * MS, before });
  });
});
