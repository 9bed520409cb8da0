/** The verdicts of a study: a setting changes a measure, its effect is negligible, or the runs cannot tell. */
import { formatNumber } from '../../sim/base/format.ts';
import { intervalText, type Scale } from '../../sim/tools/study/format.ts';
import type { Panel } from '../../sim/tools/study/panels.ts';
import type { CellDifference } from '../../sim/tools/study/results.ts';

export interface Change {
  /** One for each factor: `1s → 4s` for the one that changes. */
  readonly labels: readonly string[];
  /** The row of the changed cell. */
  readonly row: number;
  /** `vs 1s`. */
  readonly versus: string;
  readonly verdict: 'change' | 'equal' | 'negligible' | 'unclear' | 'unknown';
  readonly text: string;
  /** The paired difference with its interval; empty if there is none. */
  readonly paired: string;
  /** For an unclear one: about how many runs would decide it. */
  readonly runsNeeded?: number;
}

/** A negligible difference is within this part of the first mean. That of shares is also within `share`. */
const BOUND = { relative: 0.05, share: 0.01 };
export const BOUND_TEXT = `±${100 * BOUND.relative} % (and ±${100 * BOUND.share} point for shares)`;

/** With more differences, a numeric factor shows only its last level and its turning points. */
const FEW = 6;
const MAX_ROWS = 16;
/** A longer name of the first level is not repeated in each row. */
const MAX_LABEL = 12;

/** Those that get a row; none if there are too many. */
export function selectDifferences(all: readonly CellDifference[]): readonly CellDifference[] {
  const shown = all.filter((one) => {
    if (all.length <= FEW || one.cell.levels[one.factor].number === null) return true;
    const sweep = all.filter(({ factor, against }) => factor === one.factor && against === one.against);
    return one === sweep.at(-1) || isTurningPoint(one, sweep);
  });
  return shown.length > MAX_ROWS ? [] : shown;
}

/** Whether some measure has its maximum or minimum here, clearly beyond both ends of the sweep. */
function isTurningPoint(one: CellDifference, sweep: readonly CellDifference[]): boolean {
  return one.estimates.some((own, measure) => {
    if (!own?.mean || own.halfWidth === null) return false;
    const heights = sweep.map(({ estimates }) => Math.sign(Number(own.mean)) * (estimates[measure]?.mean ?? 0));
    const noise = Math.min(own.halfWidth, sweep.at(-1)?.estimates[measure]?.halfWidth ?? Infinity);
    const peak = Math.max(...heights);
    return sweep[heights.indexOf(peak)] === one && peak - noise > Math.max(0, ...heights.slice(-1));
  });
}

export function describeChange(difference: CellDifference, measure: number, panel: Panel): Change {
  const { factor, cell, against, estimates } = difference;
  const judged = judge(difference, measure, panel);
  const first = against.levels[factor].label.length > MAX_LABEL ? 'first' : against.levels[factor].label;
  const sign = Number(estimates[measure]?.mean) > 0 ? '+' : '';
  const isKnown = judged.verdict !== 'unknown';
  return {
    labels: cell.levels.map(({ label }, index) => (index === factor ? `${first} → ${label}` : label)),
    row: panel.rows.findIndex(({ result }) => result.cell === cell),
    versus: `vs ${first}`,
    text: isKnown ? judged.verdict : '–',
    paired: isKnown ? sign + intervalText(estimates[measure], { ...panel.scale, isMedian: false }) : '',
    ...judged,
  };
}

type Judgement = Pick<Change, 'verdict' | 'runsNeeded'> & { readonly text?: string };

/** The size comes from the two means, and the verdict from the interval of their paired runs. */
export function judge(difference: CellDifference, measure: number, { rows, scale }: Panel): Judgement {
  const { cell, against, estimates } = difference;
  const paired = estimates[measure];
  const [after, before] = [cell, against].map((each) => rows.find(({ result }) => result.cell === each)?.estimate);
  if (paired?.low == null || paired.high === null || after?.unended || before?.unended) return { verdict: 'unknown' };
  if (paired.min === 0 && paired.max === 0) return { verdict: 'equal' };
  const [to, from] = [after, before].map((estimate) => Number(estimate?.mean) * scale.factor);
  // Runs without a partner may reverse the order of the means.
  if ((paired.low > 0 && to > from) || (paired.high < 0 && to < from))
    return { verdict: 'change', text: sizeText(from, to, Number(before?.low) > 0, scale) };
  const bound = Math.min(BOUND.relative * Math.abs(Number(before?.mean)), scale.unit === '%' ? BOUND.share : Infinity);
  if (Math.max(-paired.low, paired.high) <= bound) return { verdict: 'negligible' };
  // The interval shrinks with the square root of the runs, until it excludes 0 or fits into the bound.
  const size = Math.abs(Number(paired.mean));
  const excess = Number(paired.halfWidth) / Math.max(size, bound - size);
  return { verdict: 'unclear', runsNeeded: paired.runs * excess ** 2 };
}

/** Aims to decide half of the unclear changes. Few runs predict that badly, so it takes 2 to 10 times as many. */
export function adviseRepeat(changes: readonly Change[], runs: number): string {
  const needs = changes.flatMap(({ runsNeeded }) => runsNeeded ?? []).sort((a, b) => a - b);
  if (needs.length === 0) return '';
  const needed = Math.min(10 * runs, Math.max(2 * runs, needs[Math.floor(needs.length / 2)]));
  return `unclear: too few runs to show or rule out a change. Try --repeat ${10 * Math.ceil(needed / 10)}.`;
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
