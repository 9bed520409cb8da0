/** The bins of a study's histogram. Each value is in exactly one: the last that does not begin above it. */
import { indices } from '../../sim/base/collections.ts';
import { binsOf, buildHistogram } from '../../sim/report/metrics/histogram.ts';

export interface Bin {
  /** The lower edge. */
  readonly x: number;
  /** The upper edge, unless the bin has only one possible value. */
  readonly to?: number;
}

const MAX_BINS = 40;
/** Round edges within a decade that are about equally far apart on a logarithmic axis. */
const FINE = [1, 1.6, 2.5, 4, 6.3];
const COARSE = [1, 2, 5];

/** On a logarithmic axis, the values up to 0 get a bin of their own, which only tables can show. */
export function chooseBins(sorted: Float64Array, isLogarithmic: boolean): readonly Bin[] {
  if (sorted.length === 0) return [];
  const linear = listLinearBins(sorted);
  const positive = sorted.filter((value) => value > 0);
  if (!isLogarithmic || positive.length === 0 || linear[0].to === undefined) return linear;
  const isNarrow = positive[positive.length - 1] < 10 * positive[0];
  const bins = isNarrow ? listLinearBins(positive) : listGeometricBins(positive);
  return sorted[0] > 0 ? bins : [{ x: sorted[0], ...(sorted[0] < 0 && { to: bins[0].x }) }, ...bins];
}

function listLinearBins(sorted: Float64Array): readonly Bin[] {
  const histogram = buildHistogram(sorted, MAX_BINS);
  if (histogram.width === 0) return [{ x: sorted[0] }];
  const hasSingleValues = histogram.width === 1 && sorted.every(Number.isInteger);
  return binsOf(histogram).map(({ from, to }) => (hasSingleValues ? { x: from } : { x: from, to }));
}

function listGeometricBins(sorted: Float64Array): readonly Bin[] {
  const [min, max] = [sorted[0], sorted[sorted.length - 1]];
  const [first, last] = [min, max].map((value) => Number(value.toExponential().split('e')[1]));
  const decades = last - first + 1;
  const digits = [FINE, COARSE].find(({ length }) => length * decades <= MAX_BINS) ?? [1];
  const step = Math.ceil(decades / MAX_BINS);
  const edges = indices(decades + 1).flatMap((index) =>
    digits.map((digit) => Number(`${digit}e${first + index * step}`)),
  );
  return edges
    .slice(1)
    .map((to, index) => ({ x: edges[index], to }))
    .filter(({ x, to }) => to > min && x <= max);
}
