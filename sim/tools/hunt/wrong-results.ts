/** Wrong results in a search whose scenario does not expect `correct results`. */
import { CORRECT_RESULTS, describeWrongResult, isWrongResult } from '../../contract/correct-results.ts';
import type { Simulation } from '../../engine/simulation.ts';
import { collectStatistics, lookUpMetric } from '../../report/metrics.ts';
import { expectsProperty } from '../../scenario/deadlines.ts';

/** The first wrong result of the run, as a sentence; null if it has none, or the scenario decides about them. */
export function findIgnoredResult({ plan, history, world }: Simulation): string | null {
  if (expectsProperty(plan, CORRECT_RESULTS)) return null;
  const wrong = history.find(({ judgement }) => isWrongResult(plan.system, judgement?.verdict));
  return wrong === undefined ? null : describeWrongResult(wrong, world).message;
}

/** Whether the run has more wrong results than a bound such as `lookups correct: 100%` allows. */
export function hasTooManyWrongResults(simulation: Simulation): boolean {
  const { system, expect } = simulation.plan;
  return expect.some(({ subject: { name }, requirement, window }) => {
    if (!simulation.finished || requirement.kind !== 'bounds') return false;
    const statistics = collectStatistics(simulation, window);
    const affected = statistics.operations.filter(({ verdicts }) =>
      verdicts.some(({ verdict }) => isWrongResult(system, verdict)),
    );
    const { value } = lookUpMetric(statistics, name, null);
    return Object.entries(system.judge.verdicts).some(([verdict, { good }]) => {
      if (value === null || !affected.some(({ plural }) => name === `${plural} ${verdict}`)) return false;
      return good ? value < (requirement.min ?? 0) : isWrongResult(system, verdict) && value > (requirement.max ?? 1);
    });
  });
}
