/** What a plan measures, and when. */
import { listMetrics, type OperationMetric } from '../contract/metric-table.ts';
import { listTrafficMetrics } from '../contract/traffic-metrics.ts';
import type { Plan, TimeWindow } from './plan.ts';

type MeasuredPlan = Pick<Plan, 'measureFromUs' | 'measure' | 'expect'>;

/** The window that the report covers. */
export function measuredTime({ measureFromUs, measure }: MeasuredPlan): TimeWindow {
  return { fromUs: measureFromUs, untilUs: measure?.untilUs ?? Infinity };
}

/** The other windows: the periods of the time series, and the windows of expectations. */
export function listWindows({ measure, expect }: MeasuredPlan): readonly TimeWindow[] {
  return [...(measure?.periods ?? []), ...expect.flatMap(({ window }) => window ?? [])];
}

export function isInWindow(us: number, { fromUs, untilUs }: TimeWindow): boolean {
  return us >= fromUs && us < untilUs;
}

/** Whether the scenario names the metric in `measure` or in `expect`. */
export function asksForMetric({ measure, expect }: MeasuredPlan, metric: string): boolean {
  return [...(measure?.metrics ?? []), ...expect.map(({ subject }) => subject)].some(({ name }) => name === metric);
}

/** The traffic metrics that the run must count. */
export function listAskedTraffic(plan: MeasuredPlan & { readonly system: Pick<Plan['system'], 'metrics'> }) {
  return listTrafficMetrics(plan.system.metrics).filter(([name]) => asksForMetric(plan, name));
}

/** The throughputs that the scenario names, and those of its workload if it has clients or service times. */
export function listAskedThroughputs(plan: Plan): readonly OperationMetric[] {
  const loads = plan.workload.filter(({ arrivals }) => arrivals.kind === 'closed' || plan.processing !== undefined);
  const isLoaded = ({ isCommon, operation }: OperationMetric) =>
    loads.some((load) => load.operation === operation && load.isCommon === isCommon);
  return listMetrics(plan.system).flatMap((metric) =>
    metric.kind === 'throughput' && (isLoaded(metric) || asksForMetric(plan, metric.name)) ? metric : [],
  );
}
