/** The verdicts of a study: a setting changes a measure, its effect is negligible, or the runs cannot tell. */
import { formatNumber } from '../../sim/base/format.ts';
import type { Measure } from '../../sim/scenario/language/measures.ts';
import { estimateDifference } from '../../sim/tools/study/difference.ts';
import { intervalText, type Scale } from '../../sim/tools/study/format.ts';
import { toObservation } from '../../sim/tools/study/measures.ts';
import type { PanelRow } from '../../sim/tools/study/panels.ts';
import type { Estimate } from '../../sim/tools/study/statistics.ts';

/** Two cells that differ in one factor, which has its first level in `before`. */
export interface CellPair {
  readonly factor: number;
  readonly before: PanelRow;
  readonly after: PanelRow;
}

interface Judgement {
  readonly verdict: 'change' | 'negligible' | 'unclear';
  /** The verdict in a table: `-34%`, `equal`, `unclear`. */
  readonly text: string;
  /** Orders the changes of one measure, from the greatest fall to the greatest rise. 0 for the other verdicts. */
  readonly size: number;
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
const UNCLEAR: Judgement = { verdict: 'unclear', text: 'unclear', size: 0 };

/** @param difference that of the runs with the same seed. */
export function describeChange(pair: CellPair, difference: Estimate | null, measure: Measure, scale: Scale): Change {
  const [before, after] = [pair.before.estimate, pair.after.estimate];
  const untested = { ...pair, ...UNCLEAR, paired: '', isEqual: false };
  if (before === null || after === null) return untested;
  if (before.unended + after.unended > 0) return { ...untested, ...judgeCensored(pair, measure) };
  if (difference?.halfWidth == null) return { ...untested, runsNeeded: MIN_RUNS };
  const isEqual = difference.min === 0 && difference.max === 0;
  return {
    ...pair,
    ...(isEqual ? judgeEqual(pair, difference) : judge(before, after, difference, scale)),
    paired: (Number(difference.mean) > 0 ? '+' : '') + intervalText(difference, { ...scale, isMedian: false }),
    isEqual,
  };
}

/** The size comes from the two means, and the verdict from the interval of their paired runs. */
function judge(before: Estimate, after: Estimate, difference: Estimate, scale: Scale): Judgement {
  const [from, to, low, high] = [before.mean, after.mean, difference.low, difference.high].map(Number);
  const isShare = scale.unit === '%';
  // Runs without a partner may reverse the order of the means.
  if ((low > 0 && to > from) || (high < 0 && to < from)) {
    const text = sizeText(from * scale.factor, to * scale.factor, Number(before.low) > 0, scale);
    return { verdict: 'change', text, size: (to - from) / (isShare || from === 0 ? 1 : Math.abs(from)) };
  }
  const bound = Math.min(BOUND.relative * Math.abs(from), isShare ? BOUND.share : Infinity);
  if (Math.max(-low, high) <= bound) return { verdict: 'negligible', text: 'negligible', size: 0 };
  // The interval shrinks with the square root of the runs, until it excludes 0 or fits into the bound.
  const distance = Math.abs(Number(difference.mean));
  const excess = Number(difference.halfWidth) / Math.max(distance, bound - distance);
  return { ...UNCLEAR, runsNeeded: difference.runs * excess ** 2 };
}

/**
 * Equal values may be chance: three runs that pass in both cells say little. Only a share still has
 * an interval then, which shrinks in proportion to the runs. Other measures need `MIN_RUNS`.
 */
function judgeEqual({ before, after }: CellPair, { runs, halfWidth }: Estimate): Judgement {
  const runsNeeded = halfWidth ? (runs * halfWidth) / BOUND.share : MIN_RUNS;
  const areIdentical = before.result.runs.every(
    (run, index) => run.fingerprint === after.result.runs[index]?.fingerprint,
  );
  return runs >= runsNeeded || areIdentical
    ? { verdict: 'negligible', text: 'equal', size: 0 }
    : { ...UNCLEAR, runsNeeded };
}

/** Censored times have no mean, so this tests the share of the runs in which the time has not ended. */
function judgeCensored({ before, after }: CellPair, measure: Measure): Judgement {
  const [these, those] = [after, before].map(({ result }) =>
    result.runs.map((run) => {
      const { value, isUnended } = toObservation(run, measure);
      return { value: value === null && !isUnended ? null : Number(isUnended), trials: 1, isUnended: false };
    }),
  );
  const { low, high } = estimateDifference(these, those, { isShare: true, isSequential: false }) ?? {};
  if (Number(low) > 0) return { verdict: 'change', text: 'fewer ended', size: Infinity };
  return Number(high) < 0 ? { verdict: 'change', text: 'more ended', size: -Infinity } : UNCLEAR;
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
