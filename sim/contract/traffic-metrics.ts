import type { MetricDefinition } from './metrics.ts';

/** A metric that the engine counts for each process, if the scenario names the metric. */
export interface TrafficMetric extends MetricDefinition {
  readonly counts: 'messages' | 'bytes';
  readonly direction: 'sent' | 'received';
  /** Whether the count is divided by the node's uptime. */
  readonly isRate: boolean;
}

const RATE_UNITS = { messages: '1/s', bytes: 'B/s' };

const TRAFFIC_METRICS = (['messages', 'bytes'] as const).flatMap((counts) =>
  (['sent', 'received'] as const).flatMap((direction): [string, TrafficMetric][] => {
    const name = `${counts} ${direction} per node`;
    const total = `The ${counts} that each process has ${direction}, without retransmissions.`;
    const rate = `The ${counts} that each node has ${direction} per second of its uptime. The mean is weighted by uptime.`;
    return [
      [name, { counts, direction, isRate: false, unit: counts, description: total }],
      [`${name} per second`, { counts, direction, isRate: true, unit: RATE_UNITS[counts], description: rate }],
    ];
  }),
);

/** The traffic metrics by name, except those that a system replaces with its own metrics. */
export function listTrafficMetrics(
  own: Readonly<Record<string, MetricDefinition>>,
): readonly (readonly [string, TrafficMetric])[] {
  return TRAFFIC_METRICS.filter(([name]) => !Object.hasOwn(own, name));
}
