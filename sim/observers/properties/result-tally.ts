/** The counts of the clients' results since the end of a settling time. `results.ts` decides what counts. */
import { type LeftOut, SETTLING } from '../../contract/missing-results.ts';
import type { Address } from '../../contract/protocol-types.ts';
import type { Violation } from '../../contract/violation.ts';

/** How an operation has ended. An unserved request has no process. */
export interface Ending {
  readonly verdict: string;
  readonly processes: readonly Address[];
}

/** Operations of one kind that failed with no success between them, and how the last one ended. */
interface Streak extends Ending {
  readonly length: number;
  readonly firstUs: number;
  readonly lastUs: number;
}

/** The operations of one kind that have ended. */
interface Counts {
  readonly ended: number;
  readonly failed: number;
  readonly streak: Streak | null;
  readonly lastFailure: Ending | null;
}

export interface Tally {
  /** The end of the settling time. */
  readonly fromUs: number;
  readonly kinds: Readonly<Record<string, Counts>>;
  readonly hasSuccess: boolean;
  /** Whether `correct results` has judged a result, and the first wrong one. */
  readonly hasResult: boolean;
  readonly wrong: Violation | null;
  /** Whether the judge has given up on a result. */
  readonly hasUnjudged: boolean;
  /** When the first operation began whose result the judge forbids under packet loss. */
  readonly forbiddenUs: number | null;
  /** The number of operations without a result in the whole run. */
  readonly missing: number;
  readonly leftOut: LeftOut;
  /** How many of these have needed an excuse. */
  readonly excused: number;
  /** The first operation that has neither a result nor an excuse. */
  readonly unexcused: Violation | null;
}

export const NO_COUNTS: Counts = { ended: 0, failed: 0, streak: null, lastFailure: null };

/** @param missing the earlier operations without a result, which are all left out. */
export function startTally(fromUs: number, missing: number): Tally {
  const leftOut = missing > 0 ? { [SETTLING]: missing } : {};
  const judged = { hasResult: false, wrong: null, hasUnjudged: false, forbiddenUs: null };
  return { fromUs, kinds: {}, hasSuccess: false, ...judged, missing, leftOut, excused: 0, unexcused: null };
}

export function addSuccess(tally: Tally, kind: string): Tally {
  const before = tally.kinds[kind] ?? NO_COUNTS;
  const counts = { ...before, ended: before.ended + 1, streak: null };
  return { ...tally, hasSuccess: true, kinds: { ...tally.kinds, [kind]: counts } };
}

export function addFailure(tally: Tally, kind: string, ending: Ending, nowUs: number): Tally {
  const { ended, failed, streak: before } = tally.kinds[kind] ?? NO_COUNTS;
  const streak = { ...ending, length: (before?.length ?? 0) + 1, firstUs: before?.firstUs ?? nowUs, lastUs: nowUs };
  const counts = { ended: ended + 1, failed: failed + 1, streak, lastFailure: ending };
  return { ...tally, kinds: { ...tally.kinds, [kind]: counts } };
}
