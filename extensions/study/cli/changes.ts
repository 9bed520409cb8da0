/** The verdicts of a study: a setting changes a measure, its effect is negligible, or the runs cannot tell. */
import { formatNumber } from '../../../sim/base/format.ts';
import type { Measure } from '../../../sim/scenario/language/measures.ts';
import { estimateDifference } from '../difference.ts';
import { intervalText, type Scale } from '../format.ts';
import { toObservation } from '../measures.ts';
import type { PanelRow } from '../panels.ts';
import type { CellDifference } from '../results.ts';
import { computeEstimate, type Estimate } from '../statistics.ts';

/** Two cells that differ in one factor, which has its first level in `before`. */
export interface CellPair {
  readonly factor: number;
  readonly before: PanelRow;
  readonly after: PanelRow;
  readonly pairs: CellDifference['pairs'];
}

interface Judgement {
  readonly verdict: 'change' | 'negligible' | 'unclear';
  /** The verdict in a table: `-34%`, `equal`, `unclear`. */
  readonly text: string;
  /** Orders the changes of one measure, from the greatest fall to the greatest rise. 0 for the other verdicts. */
  readonly size: number;
  /** Orders the changes of all measures: the part of the greater mean by which the other is less. 0 for other verdicts. */
  readonly weight: number;
  /** About how many runs would decide an unclear change. Missing if more runs may not help. */
  readonly runsNeeded?: number;
}

export interface Change extends CellPair, Judgement {
  /** The paired difference with its interval; empty if there is none. */
  readonly paired: string;
  /** Whether each seed gave the same value in both cells. */
  readonly isEqual: boolean;
}

/** A negligible difference is within this part of the first mean. That of shares is also within `share`. */
const BOUND = { relative: 0.05, share: 0.01 };
export const BOUND_TEXT = `±${100 * BOUND.relative} % (a share also within ±${100 * BOUND.share} point)`;
/** Fewer runs miss many real changes. */
const MIN_RUNS = 5;
/** If this many runs are equal in two cells, then with 95 % confidence fewer than 5 % of all runs differ. */
const MIN_EQUAL_RUNS = 60;
/** A share near 100 % hardly changes by a ratio. So a change by this much weighs as much as twice the value. */
const WEIGHTY_SHARE = 0.1;
const UNCLEAR: Judgement = { verdict: 'unclear', text: 'unclear', size: 0, weight: 0 };
const NEGLIGIBLE: Judgement = { ...UNCLEAR, verdict: 'negligible', text: 'negligible' };

/** @param difference that of the runs with the same seed. */
export function describeChange(pair: CellPair, difference: Estimate | null, measure: Measure, scale: Scale): Change {
  const [before, after] = [pair.before.estimate, pair.after.estimate];
  const untested = { ...pair, ...UNCLEAR, paired: '', isEqual: false };
  if (before === null || after === null) return untested;
  if (before.unended + after.unended > 0) return { ...untested, ...judgeCensored(pair, measure) };
  if (difference?.halfWidth == null)
    return (difference?.runs ?? 0) < MIN_RUNS ? { ...untested, runsNeeded: MIN_RUNS } : untested;
  const isEqual = difference.min === 0 && difference.max === 0;
  return {
    ...pair,
    ...(isEqual ? judgeEqual(pair, difference) : judge(estimateBaseline(pair, measure), difference, scale)),
    paired: (Number(difference.mean) > 0 ? '+' : '') + intervalText(difference, { ...scale, isMedian: false }),
    isEqual,
  };
}

/** The first cell's mean over the runs that the test has used. Cells may differ in their number of runs with a value. */
function estimateBaseline({ pairs }: CellPair, measure: Measure): Estimate {
  const observed = pairs.map((pair) => pair.map((run) => toObservation(run, measure)));
  return computeEstimate(observed.flatMap(([before, after]) => (after.value === null ? [] : before))) as Estimate;
}

/** A change must be significant, and also larger than the bound. */
function judge(before: Estimate, difference: Estimate, scale: Scale): Judgement {
  const [from, mean, low, high] = [before.mean, difference.mean, difference.low, difference.high].map(Number);
  const [to, distance] = [from + mean, Math.abs(mean)];
  const isShare = scale.unit === '%';
  const bound = Math.min(BOUND.relative * Math.abs(from), isShare ? BOUND.share : Infinity);
  if (Math.max(-low, high) <= bound) return NEGLIGIBLE;
  if ((low > 0 || high < 0) && distance > bound) {
    const text = sizeText(from * scale.factor, to * scale.factor, Number(before.low) > 0, scale);
    const weight = distance / (isShare ? distance + WEIGHTY_SHARE : Math.max(Math.abs(from), Math.abs(to)));
    return { verdict: 'change', text, size: mean / (isShare || from === 0 ? 1 : Math.abs(from)), weight };
  }
  // The interval shrinks with the square root of the runs, until it excludes 0 or fits into the bound.
  const excess = Number(difference.halfWidth) / (distance > bound ? distance : bound - distance);
  return { ...UNCLEAR, runsNeeded: difference.runs * excess ** 2 };
}

/**
 * Equal values may be chance: five equal counts are likely even if a fifth of all runs differ. Only a
 * share still has an interval then, which shrinks in proportion to the runs.
 */
function judgeEqual({ pairs }: CellPair, { runs, halfWidth }: Estimate): Judgement {
  const runsNeeded = halfWidth ? (runs * halfWidth) / BOUND.share : MIN_EQUAL_RUNS;
  const areIdentical = pairs.every(([before, after]) => before.fingerprint === after.fingerprint);
  return runs >= runsNeeded || areIdentical ? { ...NEGLIGIBLE, text: 'equal' } : { ...UNCLEAR, runsNeeded };
}

/** Censored times have no mean, so this tests the share of the runs in which the time has not ended. */
function judgeCensored({ pairs }: CellPair, measure: Measure): Judgement {
  const [those, these] = [0, 1].map((side) =>
    pairs.map((pair) => {
      const { value, isUnended } = toObservation(pair[side], measure);
      return { value: value === null && !isUnended ? null : Number(isUnended), trials: 1, isUnended: false };
    }),
  );
  const { low, high } = estimateDifference(these, those, { isShare: true, isSequential: false }) ?? {};
  if (Number(low) > 0) return { verdict: 'change', text: 'fewer ended', size: Infinity, weight: Infinity };
  return Number(high) < 0 ? { verdict: 'change', text: 'more ended', size: -Infinity, weight: Infinity } : UNCLEAR;
}

export const findLargest = (changes: readonly Change[]) =>
  changes.reduce((most, each) => (each.weight >= most.weight ? each : most));

/** One verdict for several changes of a measure: `up to ×20`, `unclear`, `equal so far`. Empty for none. */
export function mergeVerdicts(changes: readonly Change[]): string {
  if (changes.length === 0) return '';
  const { verdict, text, size } = findLargest(changes);
  if (verdict === 'change') return changes.length > 1 && Number.isFinite(size) ? `up to ${text}` : text;
  const isOpen = changes.some((each) => each.verdict === 'unclear');
  if (changes.every(({ isEqual }) => isEqual)) return isOpen ? 'equal so far' : 'no change found';
  return isOpen ? 'unclear' : 'negligible';
}

/**
 * The runs that may decide half of the unclear changes; null if there are none. Few runs predict
 * that badly, so it takes 2 to 10 times as many as now.
 */
export function adviseRepeat(changes: readonly Change[], runs: number): number | null {
  const needs = changes.flatMap(({ runsNeeded }) => runsNeeded ?? []).sort((a, b) => a - b);
  if (needs.length === 0) return null;
  const needed = Math.min(10 * runs, Math.max(2 * runs, needs[Math.floor(needs.length / 2)]));
  return 10 * Math.ceil(needed / 10);
}

/** `-34%`, `×5`, `+2.1 points`. @param isAboveZero whether `from` clearly is. If not, a ratio would be arbitrary. */
function sizeText(from: number, to: number, isAboveZero: boolean, scale: Scale): string {
  const signed = (value: number) => (value > 0 ? '+' : '') + formatNumber(value, 2);
  if (scale.unit === '%') return `${signed(to - from)} points`;
  if (!isAboveZero || to < 0) return `${signed(to - from)} ${scale.unit}`.trim();
  // A small rest must not be rounded to -100%.
  const isFactor = to >= 2 * from || (to > 0 && to < from / 20);
  return isFactor ? `×${formatNumber(to / from, 2)}` : `${signed((100 * (to - from)) / from)}%`;
}
