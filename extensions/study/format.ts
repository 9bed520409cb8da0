/**
 * Estimates as text. All values of one measure have the same unit, so that they can be compared.
 */
import { formatNumber } from '../../sim/base/format.ts';
import type { Measure } from '../../sim/scenario/language/measures.ts';
import type { ConfidenceInterval } from './intervals.ts';
import type { PublishedValue } from './published.ts';
import type { Results } from './results.ts';
import type { Estimate } from './statistics.ts';

/** How the values of a measure are shown, in all cells alike. */
export interface Scale {
  /** `ms`, `%`, `hops`; empty for numbers without a unit. */
  readonly unit: string;
  readonly factor: number;
  /**
   * Whether medians are shown instead of means: a time that did not end in some run has no mean.
   */
  readonly isMedian: boolean;
}

/** What tables and plots show of the runs of a cell. */
export interface DisplayedEstimate {
  /** Infinite for a median time that did not end. */
  readonly value: number;
  /** Null if there are too few runs. */
  readonly interval: ConfidenceInterval | null;
}

export function displayEstimate(
  { mean, low, high, p50, p50Interval }: Estimate,
  { isMedian }: Pick<Scale, 'isMedian'>,
): DisplayedEstimate {
  if (mean === null || isMedian) return { value: p50, interval: p50Interval };
  return { value: mean, interval: low === null || high === null ? null : [low, high] };
}

/** One for each measure. */
export function chooseScales(results: Results): readonly Scale[] {
  const cells = results.cells();
  const estimatesOf = (measure: number) => cells.map(({ estimates }) => estimates[measure]);
  return results.study.measures.map((measure, index) => scaleFor(displayUnit(measure), estimatesOf(index)));
}

/** A count or a share of a metric's values has a unit of its own. */
export function displayUnit({ unit, metric }: Pick<Measure, 'unit' | 'metric'>): string {
  return (unit === metric?.unit && metric.displayUnit) || unit;
}

export function scaleFor(unit: string, estimates: readonly (Estimate | null)[]): Scale {
  const found = estimates.filter((estimate) => estimate !== null);
  // A cell in which no time has ended shows "never" in either case, so the others keep their means.
  const isMedian = found.some(({ unended, mean }) => unended > 0 && mean !== null);
  const values = found.map((estimate) => Math.abs(displayEstimate(estimate, { isMedian }).value));
  return {
    ...unitFor(
      unit,
      values.filter(Number.isFinite).reduce((a, b) => Math.max(a, b), 0),
    ),
    isMedian,
  };
}

/** @param largest the largest value that will be shown. */
export function unitFor(unit: string, largest: number): Pick<Scale, 'unit' | 'factor'> {
  if (unit === 'ratio') return { unit: '%', factor: 100 };
  if (unit !== 'us') return { unit: unit.startsWith('1/') ? `per ${unit.slice(2)}` : unit, factor: 1 };
  if (largest === 0) return { unit: 's', factor: 1e-6 };
  if (largest < 1_000) return { unit: 'us', factor: 1 };
  return largest < 1_000_000 ? { unit: 'ms', factor: 1e-3 } : { unit: 's', factor: 1e-6 };
}

export function numberText(value: number, { factor }: Scale): string {
  return formatNumber(Number((value * factor).toPrecision(12)));
}

/** `4.94 to 5.24`; empty if the value is only shown. */
export function bandText({ band }: PublishedValue, scale: Scale): string {
  return band === null ? '' : band.map((end) => numberText(end, scale)).join(' to ');
}

/**
 * `612.3 ± 8.0`: the half-width has two digits, the mean ends where it does. Shares and medians
 * have both ends, which are not equally far away: `0.31 [0.20, 0.49]`.
 */
export function intervalText(estimate: Estimate | null, scale: Scale): string {
  if (estimate === null) return '–';
  const { factor, unit, isMedian } = scale;
  const shown = displayEstimate(estimate, scale);
  const { value, interval } = shown;
  if (interval === null || interval[0] === Number.POSITIVE_INFINITY) return valueOrNever(value * factor);
  const [low, high] = interval.map((end) => end * factor);
  // Identical runs give no estimate of the variance. Their differences may have rounding errors.
  const isPoint = low === high || high - low < 1e-12 * Math.abs(value * factor);
  // The interval of a median ignores the outermost runs.
  if (isPoint && (!isMedian || estimate.min === estimate.max)) return `${valueOrNever(value * factor)} in each run`;
  if (isMedian || unit === '%') return bracketText(value * factor, low, high);
  const halfWidth = (high - low) / 2;
  return `${formatToWidth(value * factor, halfWidth)} ± ${formatToWidth(halfWidth, halfWidth)}`;
}

function bracketText(...numbers: readonly [value: number, low: number, high: number]): string {
  const finite = numbers.filter(Number.isFinite);
  const width = Math.max(...finite) - Math.min(...finite);
  const [value, low, high] = numbers.map((number) =>
    number === 0 || !Number.isFinite(number) ? valueOrNever(number) : formatToWidth(number, width),
  );
  return `${value} [${low}, ${high}]`;
}

/** A time that did not end is infinite. */
export function valueOrNever(value: number): string {
  return Number.isFinite(value) ? formatNumber(value) : 'never';
}

const MAX_DECIMALS = 6;

/** The value up to the second digit of its interval's width: `612.3`, or `3.52e-8` if it is small. */
function formatToWidth(value: number, width: number): string {
  if (width === 0) return formatNumber(value);
  let decimals = 0;
  for (let rest = width; rest > 0 && rest < 9.95; rest *= 10) decimals++;
  if (decimals <= MAX_DECIMALS || Math.abs(value) >= 1e-3) return value.toFixed(decimals);
  const exponent = Number(value.toExponential().split('e')[1]);
  return value === 0 ? '0' : value.toExponential(Math.max(0, decimals + exponent));
}

/** `lookups latency mean (ms)`, or `convergence time (s), median`. */
export function heading(name: string, scale: Scale): string {
  return `${withUnit(name, scale)}${scale.isMedian ? ', median' : ''}`;
}

/** `lookups latency mean (ms)`. */
export function withUnit(name: string, { unit }: Pick<Scale, 'unit'>): string {
  return unit === '' || name.split(' ').includes(unit) ? name : `${name} (${unit})`;
}
