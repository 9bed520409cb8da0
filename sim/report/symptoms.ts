/**
 * A scenario that shows a bug expects its symptoms, so its expectations fail after a fix. This file
 * tells such failures from real ones. It changes no result.
 */
import { findShare, GOOD } from '../contract/metric-table.ts';
import type { System } from '../contract/system.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { Expectation } from '../scenario/plan.ts';
import { expectsViolation } from './requirement.ts';
import type { ExpectationResult } from './results.ts';
import { isBugAbsent } from './violations.ts';

/**
 * `gone`: the expected symptom did not occur. `differs`: the symptom is only rarer, or a metric has
 * another value than with the bug. Null: no failure, or a real one.
 */
export type SymptomChange = 'gone' | 'differs' | null;

/** A limit on these shares asks for bad results. A limit on another good verdict, such as `stale`, does not. */
const SUCCESS_SHARES = ['correct', GOOD];

/** One entry for each expectation; null unless the scenario shows a bug that did not occur. */
export function compareSymptoms(
  simulation: Simulation,
  results: readonly ExpectationResult[],
): readonly SymptomChange[] | null {
  const { expect, system } = simulation.plan;
  const isAbsent = results.some(({ requirement }) => expectsViolation(requirement))
    ? isBugAbsent(simulation, results)
    : areBadResultsAbsent(simulation, results);
  if (!isAbsent) return null;
  return results.map((result, index) =>
    result.result === 'failed' ? classifyFailure(expect[index], result, system) : null,
  );
}

/** Whether the scenario expects bad results, and not even one occurred. */
function areBadResultsAbsent({ plan }: Simulation, results: readonly ExpectationResult[]): boolean {
  const areAbsent = plan.expect.flatMap(({ subject, requirement }, index) => {
    const share = findShare(plan.system, subject.name);
    if (share === null || requirement.kind !== 'bounds') return [];
    const { result, measured } = results[index];
    const expectsBad = share.isGood
      ? SUCCESS_SHARES.includes(share.word) && (requirement.max ?? 1) < 1
      : (requirement.min ?? 0) > 0;
    return expectsBad ? result === 'failed' && measured === (share.isGood ? 1 : 0) : [];
  });
  return areAbsent.length > 0 && !areAbsent.includes(false);
}

function classifyFailure(
  { subject, requirement }: Expectation,
  { measured }: ExpectationResult,
  system: System,
): SymptomChange {
  if (requirement.kind !== 'bounds') return expectsViolation(requirement.kind) ? 'gone' : null;
  if (measured === null) return null;
  const share = findShare(system, subject.name);
  const isTooHigh = measured > (requirement.max ?? Infinity);
  // An upper bound alone limits a cost, with or without the bug.
  if (share === null && !requirement.min) return null;
  const isWorse = share !== null && (isTooHigh ? !SUCCESS_SHARES.includes(share.word) : share.isGood);
  if (isWorse) return null;
  return measured === (share?.isGood ? 1 : 0) ? 'gone' : 'differs';
}
