/**
 * `lookups wrong: { at most: 5 }` bounds a share at 500%, which every run meets. Its author meant 5%
 * or five lookups. So it passes only if both readings hold, and fails if neither does.
 */
import type { Symptom } from '../contract/advice.ts';
import { isCorrected } from '../contract/corrections.ts';
import { findShare } from '../contract/metric-table.ts';
import type { Expectation, Plan } from '../scenario/plan.ts';
import type { Evaluation } from './expectation.ts';

/** An upper bound above 100% on a share, as a percentage and as a count; null for other expectations. */
export function listReadings(expectation: Expectation, plan: Plan): readonly Expectation[] | null {
  const found = findAmbiguity(expectation, plan);
  if (found?.word !== 'at most' || !isCorrected(plan, 'trivialPassesAreUndecided')) return null;
  const read = (statistic: 'count' | null, max: number): Expectation => ({
    ...expectation,
    subject: { kind: 'metric', name: found.name, statistic },
    requirement: { kind: 'bounds', min: null, max },
  });
  return [read(null, Math.min(1, found.value / 100)), read('count', found.value)];
}

/** The result of a bound that holds as written, from the results of its readings. */
export function combineReadings<Result extends Evaluation>([share, count]: readonly Result[]): Result {
  const finding = `as a percentage: ${share.finding}; as a count: ${count.finding}`;
  if (share.standing === count.standing) return { ...count, finding };
  return { ...count, standing: 'open', result: 'undecided', brief: 'a percentage or a count?', finding };
}

export function findAmbiguousBounds(plan: Plan): readonly Symptom[] {
  return plan.expect.flatMap((expectation) => {
    const found = findAmbiguity(expectation, plan);
    if (found === null) return [];
    const { name, word, value } = found;
    return {
      subject: name,
      evidence: `"${name}" is a share, so its bound ${value} means ${Math.round(100 * value)}%.`,
      remedy: `Write { ${word}: ${Math.min(100, value)}% } for a share, or { count: { ${word}: ${value} } } for a count.`,
    };
  });
}

function findAmbiguity({ subject, requirement }: Expectation, { system }: Plan) {
  if (requirement.kind !== 'bounds' || subject.kind !== 'metric' || subject.statistic !== null) return null;
  const { name } = subject;
  const { min, max } = requirement;
  if (findShare(system, name) === null) return null;
  if (min !== null && min > 1) return { name, word: min === max ? 'exactly' : 'at least', value: min };
  return max !== null && max > 1 ? { name, word: 'at most', value: max } : null;
}
