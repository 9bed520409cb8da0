/** The last rows of a study's table: by how much a setting changes each measure, if that is more than noise. */
import { formatNumber } from '../../sim/base/format.ts';
import type { Factor } from '../../sim/tools/study/factors.ts';
import { intervalText, type Scale } from '../../sim/tools/study/format.ts';
import type { Panel } from '../../sim/tools/study/panels.ts';
import type { CellDifference } from '../../sim/tools/study/results.ts';
import type { Estimate } from '../../sim/tools/study/statistics.ts';

export interface Change {
  /** One for each factor: `1s → 4s` for the one that changes. */
  readonly labels: readonly string[];
  readonly text: string;
  /** The paired difference with its interval; empty if there is none. */
  readonly paired: string;
}

export const NOISE = 'within noise';
export const UNKNOWN = '–';

/** With more differences, a numeric factor shows only that of its last level. */
const FEW = 6;
const MAX_ROWS = 16;
/** A longer name of the first level is not repeated in each row. */
const MAX_LABEL = 12;

/** Whether the confidence interval of a difference excludes 0. */
export function isSignificant({ low, high }: Estimate): boolean {
  return low !== null && high !== null && (low > 0 || high < 0);
}

/** Those that get a row; none if there are too many. */
export function selectDifferences(
  all: readonly CellDifference[],
  factors: readonly Factor[],
): readonly CellDifference[] {
  const isShown = ({ factor, cell: { levels } }: CellDifference) =>
    all.length <= FEW || levels[factor].number === null || levels[factor] === factors[factor].levels.at(-1);
  const shown = all.filter(isShown);
  return shown.length > MAX_ROWS ? [] : shown;
}

export function describeChange(difference: CellDifference, measure: number, panel: Panel): Change {
  const { factor, cell, against, estimates } = difference;
  const text = changeText(difference, measure, panel);
  const first = against.levels[factor].label;
  const sign = Number(estimates[measure]?.mean) > 0 ? '+' : '';
  return {
    labels: cell.levels.map(({ label }, index) =>
      index === factor ? `${first.length > MAX_LABEL ? 'first' : first} → ${label}` : label,
    ),
    text,
    paired: text === UNKNOWN ? '' : sign + intervalText(estimates[measure], { ...panel.scale, isMedian: false }),
  };
}

/** The size comes from the two means, and the significance from their paired runs. */
function changeText({ cell, against, estimates }: CellDifference, measure: number, { rows, scale }: Panel): string {
  const paired = estimates[measure];
  if (paired?.low == null) return UNKNOWN;
  if (paired.min === 0 && paired.max === 0) return 'equal';
  const [after, before] = [cell, against].map((each) => rows.find(({ result }) => result.cell === each)?.estimate);
  if (after?.unended || before?.unended) return UNKNOWN;
  const [to, from] = [after, before].map((estimate) => Number(estimate?.mean) * scale.factor);
  // Runs without a partner may reverse the order of the means.
  if (!isSignificant(paired) || Math.sign(to - from) !== Math.sign(paired.low)) return NOISE;
  return sizeText(from, to, Number(before?.low) > 0, scale);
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
