/** The assessment of one expectation, as text and numbers. */

import { formatDuration } from '../base/time.ts';
import type { PropertyMonitor } from '../engine/measure/monitors.ts';
import type { RequirementStatus, RunSoFar } from './requirement.ts';

export interface ResultText {
  /**
   * `met` and `broken` are final. Before, `holding` means: met if nothing changes until the end.
   */
  readonly standing: RequirementStatus;
  /** The reason for the result, in one sentence. */
  readonly finding: string;
  /** A short form to append to the expectation's text; empty if there is nothing to add. */
  readonly brief: string;
  /** The metric's value, or for deadlines the microseconds until the property was true. */
  readonly measured: number | null;
  /** Unit of `measured` and `margin`. */
  readonly unit: string;
  /** The distance to the bound or deadline; negative if it was exceeded, null if there is none. */
  readonly margin: number | null;
  /** When the property first violated the requirement, in virtual microseconds. */
  readonly firstViolatedUs: number | null;
  /** When the property became true and met the requirement, perhaps too late. */
  readonly trueSinceUs: number | null;
}

export type AssessmentNumbers = Pick<ResultText, 'measured' | 'unit' | 'margin' | 'firstViolatedUs' | 'trueSinceUs'>;
export type Assessment = Pick<ResultText, 'standing' | 'brief' | 'finding'> & Partial<AssessmentNumbers>;

/** Not decided yet. The sentence is for the report of a run that ended early. */
export function provisional(
  status: RequirementStatus,
  brief: string,
  { nowUs }: RunSoFar,
  sentence = brief,
): Assessment {
  return { standing: status, brief, finding: `${sentence}; the run ended early, at ${formatDuration(nowUs)}` };
}

/** The message, if the property is false now. */
export function currentViolationSuffix(monitor: PropertyMonitor): string {
  return monitor.holds === false && monitor.lastViolation !== null ? `: ${monitor.lastViolation.message}` : '';
}
