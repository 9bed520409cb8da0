/**
 * An eventually consistent system gives some wrong results by design, and its scenario bounds their
 * share. Such a result is a failure of the run only if that bound is exceeded.
 */

import { CORRECT_RESULTS } from '../../sim/contract/correct-results.ts';
import { findCounted } from '../../sim/contract/metric-table.ts';
import type { OperationRecord, Plan } from '../../sim/index.ts';
import { expectsProperty } from '../../sim/scenario/deadlines.ts';
import { isInWindow } from '../../sim/scenario/measured.ts';

/** Whether an expectation allows a share of results with this verdict, and does not demand any. */
export function toleratesResult({ system, expect }: Plan, { operation, judgement, startUs }: OperationRecord): boolean {
  // The violation of that property marks the result that counts.
  if (expectsProperty({ expect }, CORRECT_RESULTS)) return true;
  const countsResult = (name: string) => {
    const counted = findCounted(system, name);
    return counted?.operation === operation.kind && counted.verdicts.includes(judgement?.verdict ?? '');
  };
  const bounds = expect
    .filter(({ window }) => window === undefined || isInWindow(startUs, window))
    .flatMap(({ subject, requirement }) =>
      subject.kind === 'metric' && countsResult(subject.name) && requirement.kind === 'bounds' ? [requirement] : [],
    );
  return bounds.length > 0 && bounds.every(({ min, max }) => (min ?? 0) === 0 && (max ?? 0) > 0);
}
