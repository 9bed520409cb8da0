import type { MetricDefinition } from './metrics.ts';

/** A metric that the engine counts for each process, if the scenario names the metric. */
export interface TrafficMetric extends MetricDefinition {
  readonly unit: 'messages' | 'bytes';
  readonly direction: 'sent' | 'received';
}

const TRAFFIC_METRICS = (['messages', 'bytes'] as const).flatMap((unit) =>
  (['sent', 'received'] as const).map((direction) => {
    const description = `The ${unit} that each process has ${direction}, without retransmissions.`;
    return [`${unit} ${direction} per node`, { unit, direction, description }] as const;
  }),
);

/** The traffic metrics by name, except those that a system replaces with its own metrics. */
export function listTrafficMetrics(
  own: Readonly<Record<string, MetricDefinition>>,
): readonly (readonly [string, TrafficMetric])[] {
  return TRAFFIC_METRICS.filter(([name]) => !Object.hasOwn(own, name));
}
