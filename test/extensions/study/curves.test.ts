import { describe, expect, test } from 'vitest';
import { plotFile } from '../../../extensions/study/cli/plot-file.ts';
import { buildCurves } from '../../../extensions/study/curves.ts';
import { countFrequencies } from '../../../extensions/study/frequencies.ts';
import { Results } from '../../../extensions/study/results.ts';
import { executeTask, PlanCache } from '../../../extensions/study/run.ts';
import { systems } from '../../../protocols/registry.ts';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { SCENARIO, studyWith } from './studies.ts';

const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

describe('curves are means over the seeds', () => {
  const metrics = 'lookups, lookups latency cdf, path length histogram, messages sent per node histogram';
  const results = new Results(
    studyWith(`set: { duration: 30s }\nrepeat: 3\nmeasure: { every: 10s, metrics: [${metrics}] }`),
  );
  const plans = new PlanCache(SCENARIO, systems);
  const runs = results.missing().map((task) => {
    // As from a journal or a queue.
    results.add(JSON.parse(JSON.stringify(executeTask(task, plans))));
    const run = new Simulation(plans.planOf(task));
    run.run();
    return run.history;
  });
  const curves = buildCurves(results);
  const rowsOf = (name: string) => curves.find((curve) => curve.name === name).rows;
  const meanShare = (counts) =>
    mean(runs.map((all) => mean(all.filter(({ endUs }) => endUs !== null).map((each) => Number(counts(each))))));

  test("over time, with Student's interval as the band", () => {
    const [first, ...rows] = rowsOf('lookups over time');
    expect([first.estimate, ...rows.map(({ x }) => x / SECOND)]).toEqual([null, 10, 20, 30]);
    for (const { x, estimate } of rows) {
      const counts = runs.map((all) => all.filter(({ startUs }) => startUs >= x - 10 * SECOND && startUs < x).length);
      const standardError = Math.sqrt(mean(counts.map((count) => (count - mean(counts)) ** 2)) / 2);
      expect(estimate.mean).toBe(mean(counts));
      expect(estimate.halfWidth).toBeCloseTo(4.3027 * standardError);
    }
  });

  test('as a CDF', () => {
    const rows = rowsOf('lookups latency cdf');
    for (const { x, estimate } of rows)
      expect(estimate.mean).toBe(meanShare(({ startUs, endUs }) => endUs - startUs <= x));
    expect(rows.at(-1).estimate.mean).toBe(1);
  });

  test('as a histogram', () => {
    for (const { x, estimate } of rowsOf('path length histogram'))
      expect(estimate.mean).toBe(meanShare(({ judgement }) => judgement.measures['path length'] === x));
    for (const name of ['path length', 'messages sent per node'])
      expect(rowsOf(`${name} histogram`).reduce((sum, { estimate }) => sum + estimate.mean, 0)).toBeCloseTo(1);
  });

  test.each([
    ['lookups over time', 'area'],
    ['lookups latency cdf', 'area'],
    ['path length histogram', 'rect'],
  ])('the plot of %s has its %s, also if logarithmic axes cannot show 0', (name, mark) => {
    const svg = plotFile({ ...curves.find((curve) => curve.name === name), isLogarithmic: true, isXLogarithmic: true });
    expect(svg).toContain(`aria-label="${mark}"`);
    expect(svg).not.toMatch(/NaN|Infinity/);
  });
});

test('a run keeps 1,000 quantiles of many values, with their exact ranks', () => {
  const frequencies = countFrequencies(Float64Array.from({ length: 5000 }, (_, index) => 5000 - index));
  expect(frequencies).toEqual([[1, 1], ...Array.from({ length: 1000 }, (_, step) => [5 * step + 5, 5 * step + 5])]);
});

test('a metric that is named like a statistic of another has its own series', () => {
  expect(studyWith('measure: keys per peer p99').measures[0].query).toEqual({
    name: 'keys per peer p99',
    statistic: null,
  });
});
