/** All tools give the same value for each row of the table of metrics. */
import { describe, expect, test } from 'vitest';
import { toObservation } from '../../../extensions/study/measures.ts';
import { listWarnings } from '../../../extensions/study/warnings.ts';
import { explain, search } from '../../../lib/index.ts';
import { simulate } from '../../../lib/test.ts';
import { systems } from '../../../protocols/registry.ts';
import { sumOf } from '../../../sim/base/collections.ts';
import { isWrongResult } from '../../../sim/contract/correct-results.ts';
import { isLedgerMetric } from '../../../sim/contract/ledger.ts';
import { findCounted, listMetrics, type Metric } from '../../../sim/contract/metric-table.ts';
import type { Report } from '../../../sim/report/report.ts';
import { formatQuery, listStatistics } from '../../../sim/scenario/language/measures.ts';
import { runStudy } from '../../extensions/support/study.ts';
import { sample } from '../../support/long.ts';
import { captureWarnings, runOnce, toScenario } from '../../support/sim/tools.ts';

const OPERATIONS = {
  supernode: ['find'],
  chord: ['lookup', 'upload', 'download'],
  superpeer: ['search', 'download'],
  news: ['publish', 'read'],
  gossip: ['whoHas'],
};

/** Reads a metric from a run's JSON, as a user's program would. */
function readJson({ operations, measures, values, run }: Report, metric: Metric, statistic: string | null) {
  const named = (name: string) => values.find((each) => each.name === name);
  const value = named(formatQuery({ name: metric.name, statistic }));
  if (value !== undefined) return value.value;
  if (metric.operation === undefined || metric.isOnDemand) {
    const distribution =
      measures.find(({ name }) => name === metric.name)?.distribution ?? named(metric.name)?.readings;
    return distribution?.[statistic ?? 'mean'] ?? null;
  }
  const entry = operations.find(({ operation }) => operation === metric.operation);
  return {
    ...entry,
    judged: sumOf(entry.verdicts, ({ count }) => count),
    share: sumOf(entry.verdicts, ({ verdict, good, share, count }) =>
      verdict === metric.word || (metric.word === 'good' && good) ? (statistic === 'count' ? count : share) : 0,
    ),
    latency: (metric.onlyGood ? entry.correctLatency : entry.latency)?.[statistic ?? 'mean'] ?? null,
    firstBad: entry.firstBadUs ?? run.reachedUs,
    timeToCorrect: entry.timeToCorrectUs,
    oldestPending: entry.oldestPendingUs ?? 0,
  }[metric.kind];
}

describe.each([...systems])('each metric of %s', (name, system) => {
  const workload = OPERATIONS[name].map((operation) => `${operation}: { rate: 2/s, from: 2s, until: 15s }`);
  const keys = `duration: 40s, sample: 4s, processing: { time: 1ms }, nodes: 5, faults: { at: 8s, crash: 4 }, workload: [${workload}]`;
  // The ledger's metrics need `publishFile` in the scenario.
  const metrics = listMetrics(system).filter((each) => !isLedgerMetric(each.name));
  const queries = metrics.flatMap((metric) =>
    [null, ...listStatistics(metric).filter((each, _, all) => each === 'p99' || all.length === 1)].map((statistic) => ({
      ...metric,
      statistic,
    })),
  );
  const names = [...new Set(queries.map(formatQuery))];
  const measured = toScenario(
    system,
    `${keys}, measure: { metrics: ${JSON.stringify(metrics.map((each) => each.name))} }`,
  );

  function study(measure: readonly string[]) {
    const results = runStudy(system, toScenario(system, keys), { measure });
    const entries = results.study.measures.map((each) => [each.name, toObservation(results.runs()[0], each).value]);
    return { values: Object.fromEntries(entries), results };
  }

  test('has one value in the JSON report, expectations, studies and the library, or each says why it has none', () => {
    const warnings = captureWarnings();
    const bounds = queries.map(({ name, statistic, shape }) => {
      const bound = { 'at least': 0 };
      return { [name]: statistic === null && shape !== 'distribution' ? bound : { [statistic ?? 'mean']: bound } };
    });
    const { expectations } = runOnce(system, toScenario(system, `${keys}, expect: ${JSON.stringify(bounds)}`)).json;
    const { json } = runOnce(system, measured);
    const run = simulate({ ...system }, measured).finish();
    const { values, results } = study([...names, 'expectations met']);
    const reasons = listWarnings(results)
      .filter((text) => text.includes(' has no value: '))
      .join();
    for (const [index, query] of queries.entries()) {
      const text = formatQuery(query);
      const value = run.metric(query.name, query.statistic);
      expect.soft([values[text], expectations[index].measured], text).toEqual([value, value]);
      // The JSON omits the operations that the scenario does not use.
      if (query.operation === undefined || OPERATIONS[name].includes(query.operation))
        expect
          .soft(readJson(json, query, query.statistic), text)
          .toEqual(value === null ? null : expect.closeTo(value, 9));
      if (value === null) expect(warnings.join()).toContain(`"${text}" is null: `);
      if (results.cells()[0].estimates[names.indexOf(text)] === null) expect(reasons).toContain(`"${text}"`);
    }
  });

  test('has a value that does not depend on what else a study measures', () => {
    const onDemand = metrics.flatMap((each) => (each.isOnDemand ? [[each.name]] : []));
    const others = queries.filter((each) => !each.isOnDemand).map(formatQuery);
    const together = study([...names, 'expectations met']).values;
    for (const alone of [others, ...sample(onDemand, name, [...systems.keys()])])
      expect(together).toMatchObject(study(alone).values);
  });
});

describe('a bound on wrong results that fails in a run', () => {
  const chord = systems.get('chord');
  const keys =
    'nodes: 4, duration: 8s, workload: { lookup: { rate: 10/s } }, faults: [{ at: 1s, join: 3 }, { at: 4s, crash: n2 }]';
  const bounds = listMetrics(chord).flatMap(({ name, unit }) => {
    const counted = findCounted(chord, name);
    if (counted?.operation !== 'lookup') return [];
    if (counted.isGood) return `"${name}": { at least: ${unit === 'us' ? '8s' : '100%'} }`;
    return counted.verdicts.some((verdict) => isWrongResult(chord, verdict)) ? `"${name}": 0` : [];
  });

  test('also fails in a hunt, and `why` explains one of the wrong operations', async () => {
    captureWarnings();
    const failing = bounds
      .map((bound) => toScenario(chord, `${keys}, expect: [${bound}, at least one ring: always]`))
      .filter((text) => runOnce(chord, text).json.result === 'failed');
    expect(failing.join()).toMatch(/lookups correct.*lookups wrong.*lookups good.*first bad.*per 10,000/);
    for (const text of failing) {
      expect((await search(chord, text, { runs: 1 })).result, text).toBe('failed');
      expect(JSON.stringify(await explain(chord, text, { events: 5000 })), text).toMatch(/lookup \d+/);
    }
  });
});
