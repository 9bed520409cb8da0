import { formatDuration } from '../base/time.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { Statistic } from '../scenario/plan.ts';
import { type Evaluation, type ExpectationOutcome, evaluate, type MetricValue } from './expectation.ts';
import { lookUpMetric, type RunStatistics } from './metrics.ts';
import { whyItCouldNotFail } from './vacuity.ts';

export interface ExpectationResult extends Evaluation {
  /** Why nothing in this run could have broken the expectation; null if something could. */
  readonly couldNotFail: string | null;
}

export function evaluateExpectations(simulation: Simulation, statistics: RunStatistics): readonly ExpectationResult[] {
  const { plan, nowUs, finished, lastDisturbanceUs, watches } = simulation;
  const evidence = {
    nowUs,
    finished,
    lastDisturbanceUs,
    watch: (name: string) => watches.find((monitor) => monitor.name === name),
    metric: (name: string, statistic: Statistic | null) => measureMetric(simulation, statistics, name, statistic),
  };
  return plan.expect.map((expectation) => {
    const evaluation = evaluate(expectation, evidence);
    const isDone = finished && evaluation.result !== 'failed';
    return { ...evaluation, couldNotFail: isDone ? whyItCouldNotFail(expectation, simulation, statistics) : null };
  });
}

/** Like `lookUpMetric`, but a convergence time has no value while its property is false. */
export function measureMetric(
  { plan, watches }: Simulation,
  statistics: RunStatistics,
  name: string,
  statistic: Statistic | null,
): MetricValue {
  const measured = lookUpMetric(statistics, name, statistic);
  const definition = plan.system.metrics[name];
  const monitor = watches.find((each) => each.name === definition?.watches);
  if (measured.value !== null || monitor?.holds !== false) return measured;
  const why = `there is no value: "${monitor.name}" is false since ${formatDuration(monitor.sinceUs)}`;
  return { value: null, unit: definition.unit, why, isUnended: true };
}

/** `failed` if any expectation failed, else `undecided` if any is, else `passed`. */
export function overallOutcome(expectations: readonly ExpectationResult[]): ExpectationOutcome {
  const has = (wanted: ExpectationOutcome) => expectations.some(({ result }) => result === wanted);
  if (has('failed')) return 'failed';
  return has('undecided') ? 'undecided' : 'passed';
}
