import type { Simulation } from '../engine/simulation.ts';
import type { Statistic } from '../scenario/plan.ts';
import { formatDuration } from '../time.ts';
import { whyItCouldNotFail } from './could-not-fail.ts';
import { type Evaluation, evaluate, type Measured, type Result } from './expectation.ts';
import { metric, type Numbers } from './metrics.ts';

export interface ExpectationResult extends Evaluation {
  /** Why nothing in this run could have broken the expectation; null if something could. */
  readonly couldNotFail: string | null;
}

export function resultsOf(simulation: Simulation, numbers: Numbers): readonly ExpectationResult[] {
  const { plan, nowUs, finished, lastDisturbanceUs, watches } = simulation;
  const evidence = {
    nowUs,
    finished,
    lastDisturbanceUs,
    watch: (name: string) => watches.find((watch) => watch.name === name),
    metric: (name: string, statistic: Statistic | null) => measuredIn(simulation, numbers, name, statistic),
  };
  return plan.expect.map((expectation) => {
    const evaluation = evaluate(expectation, evidence);
    const isDone = finished && evaluation.result !== 'failed';
    return { ...evaluation, couldNotFail: isDone ? whyItCouldNotFail(expectation, simulation, numbers) : null };
  });
}

/** A time until a property is true for good has no value while it is false, such as `convergence time`. */
export function measuredIn(
  { plan, watches }: Simulation,
  numbers: Numbers,
  name: string,
  statistic: Statistic | null,
): Measured {
  const measured = metric(numbers, name, statistic);
  const definition = plan.system.metrics[name];
  const watch = watches.find((each) => each.name === definition?.watches);
  if (measured.value !== null || watch?.holds !== false) return measured;
  const why = `there is no value: "${watch.name}" is false since ${formatDuration(watch.sinceUs)}`;
  return { value: null, unit: definition.unit, why, isUnended: true };
}

/** One failed expectation is enough, then one that is undecided. */
export function overall(expectations: readonly ExpectationResult[]): Result {
  const has = (wanted: Result) => expectations.some(({ result }) => result === wanted);
  if (has('failed')) return 'failed';
  return has('undecided') ? 'undecided' : 'passed';
}
