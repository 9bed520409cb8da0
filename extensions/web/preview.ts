/**
 * A preview: one whole run, for the metrics beside the controls of "play" in the web UI, and for
 * the result of a challenge there.
 */

import { goalSentence, resultValue } from '../../player/lesson/goal-text.ts';
import type { Injection } from '../../player/timeline/timeline.ts';
import { formatContractViolation, type Plan, Simulation } from '../../sim/index.ts';
import { evaluateExpectations } from '../../sim/report/expectations/assess.ts';
import { type ExpectationResult, overallOutcome } from '../../sim/report/expectations/result.ts';
import { collectStatistics } from '../../sim/report/metrics/statistics.ts';
import { listRequestRows, sumRequests } from '../../sim/report/requests.ts';
import { availableMeasures } from '../../sim/scenario/language/measures.ts';
import { measureRun, measureValue } from '../study/measures.ts';

export interface PreviewResult {
  readonly fingerprint: string;
  /** The share of correct requests, as in an expectation; null if none has ended. */
  readonly right: number | null;
  readonly noResult: number;
  /** Processes that run at the end. */
  readonly live: number;
  readonly messages: number;
  /** The measures that were asked for. A value is null if the run has none. */
  readonly shown: readonly { readonly value: number | null; readonly unit: string }[];
  /** The plan's expectations, as sentences. For a challenge, these are its goal. */
  readonly expectations: readonly Pick<ExpectationResult, 'text' | 'result' | 'finding'>[];
  readonly hasPassed: boolean;
}

/** Events between two pauses. */
const SLICE = 5_000;

/**
 * Yields the share of the run that is done, so that the caller can show it or give up.
 * @param injections changes by hand. @param show names of measures.
 * @throws Error if the system violates the contract.
 */
export function* runPreview(
  plan: Plan,
  injections: readonly Injection[],
  show: readonly string[],
): Generator<number, PreviewResult> {
  const byHand = injections.map(({ action, label, afterEvent, atUs = 0 }) => ({
    action,
    label,
    afterEvent,
    atUs,
    place: null,
  }));
  const simulation = new Simulation({ ...plan, actions: [...plan.actions, ...byHand] });
  while (simulation.runUntil(plan.durationUs, SLICE) === SLICE) yield simulation.nowUs / plan.durationUs;
  if (simulation.contractViolation !== null) throw new Error(formatContractViolation(simulation.contractViolation));
  return summarize(simulation, show);
}

function summarize(simulation: Simulation, show: readonly string[]): PreviewResult {
  const { world, plan, fingerprint, counters } = simulation;
  const numbers = collectStatistics(simulation);
  const { correct, noResult, total } = sumRequests(listRequestRows(plan.system, numbers.operations));
  const { values } = measureRun(simulation, true);
  const measures = availableMeasures(plan.system);
  const results = evaluateExpectations(simulation, numbers);
  return {
    fingerprint,
    right: total === 0 ? null : correct / total,
    noResult,
    live: Array.from({ length: world.size }, (_, address) => world.alive(address)).filter(Boolean).length,
    messages: counters.sent,
    shown: show.map((name) => {
      const measure = measures.get(name) ?? { name, unit: '', description: '' };
      return {
        value: measureValue(values, measure),
        unit: measure.unit,
      };
    }),
    expectations: results.map((each, index) => ({
      text: goalSentence(plan.expect[index], plan.system),
      result: each.result,
      finding: resultValue(plan.expect[index], each, plan.system),
    })),
    hasPassed: overallOutcome(results) === 'passed',
  };
}
