/** The measures that a study, `measure:` or `play:` can name. They have the report's names. */

import { z } from 'zod';
import type { MetricDefinition } from '../../contract/metrics.ts';
import type { System } from '../../contract/system.ts';
import type { MetricQuery, Statistic } from '../plan.ts';
import { derivedMetrics, STATISTICS } from './expect.ts';
import { oneOrMore } from './shapes.ts';
import { settings, zDuration, zPeriod } from './units.ts';

/** The key `measure` of a scenario. A study accepts the same map. */
export const measure = settings({
  from: zDuration.optional().describe('The end of the warm-up; default: the start of the run.'),
  until: zDuration.optional().describe('The end of the measured time; default: the end of the run.'),
  every: zPeriod.optional().describe('The period of a time series at exact times; default: none.'),
  metrics: oneOrMore(z.string(), 'a metric')
    .optional()
    .describe('Further metrics, such as `bytes sent per node`, or `lookups latency p99` for the time series.'),
});

export interface Measure extends MetricDefinition {
  /** `lookups wrong`, or with a statistic of the values within one run: `lookups latency p99`. */
  readonly name: string;
  /** The name under which a run stores it, if `name` has the metric's label. */
  readonly key?: string;
  /** For a share: the measure that says of how many. */
  readonly shareOf?: string;
  /** The metric and statistic behind the name. Missing if the measure is no metric. */
  readonly query?: MetricQuery;
}

/** Whether a run meets the scenario's expectations. The other measures do without them. */
export const EXPECTATIONS_MET: Measure = {
  name: 'expectations met',
  unit: 'ratio',
  description: 'Share of the runs in which all expectations of the scenario hold.',
};

/** All measures of a system, by name. A distribution without a statistic means its mean. */
export function availableMeasures(system: System): ReadonlyMap<string, Measure> {
  const measures = new Map([[EXPECTATIONS_MET.name, EXPECTATIONS_MET]]);
  const add = ({ label, ...measure }: Measure, end: string) => {
    const key = measure.name + end;
    if (measures.has(key) && end === '') return;
    if (label !== undefined) measures.set(label + end, { ...measure, name: label + end, key });
    measures.set(key, { ...measure, name: key });
  };
  for (const { statistic, ...metric } of measureQueries(system)) {
    add({ ...metric, query: { name: metric.name, statistic: null } }, '');
    // A metric may be named like a statistic of another one: `keys per peer p99`.
    if (statistic === null || Object.hasOwn(system.metrics, `${metric.name} ${statistic}`)) continue;
    const unit = statistic === 'count' ? '' : metric.unit;
    const description = `${metric.description} ${STATISTICS[statistic]}`;
    add({ ...metric, unit, description, query: { name: metric.name, statistic } }, ` ${statistic}`);
  }
  return measures;
}

interface MeasureQuery extends Measure {
  /** Null for a single number. */
  readonly statistic: Statistic | null;
}

/** Each metric with each possible statistic. Whether it has a value depends on the run. */
export function measureQueries(system: System): readonly MeasureQuery[] {
  const statistics = Object.keys(STATISTICS) as Statistic[];
  const all = [...derivedMetrics(system), ...Object.entries(system.metrics)] as const;
  return all.flatMap(([name, definition]) => {
    const isShare = definition.unit === 'ratio' && system.perRequest?.[name] !== undefined;
    const metric = isShare ? { ...definition, shareOf: `${name} count` } : definition;
    const isDistribution = 'distribution' in metric ? metric.distribution : null;
    return [
      ...(isDistribution === true ? [] : [{ ...metric, name, statistic: null }]),
      ...(isDistribution === false ? [] : statistics.map((statistic) => ({ ...metric, name, statistic }))),
    ];
  });
}

/** `lookups latency p99`: the name under which a run stores a number. */
export function formatQuery({ name, statistic }: MetricQuery): string {
  return statistic === null ? name : `${name} ${statistic}`;
}
