/** Bins of equal width. Bin i has the values from `from + i · width` to below the next bin. */
export interface Histogram {
  readonly from: number;
  /** 1, 2 or 5 times a power of ten; 0 if all values are equal. Decimal edges are easy to read. */
  readonly width: number;
  readonly counts: readonly number[];
}

const MAX_BINS = 20;

/** @param sorted at least one value. */
export function buildHistogram(sorted: Float64Array, maxBins = MAX_BINS): Histogram {
  const min = sorted[0];
  const max = sorted[sorted.length - 1];
  // The difference of the largest numbers would be infinite.
  const narrowest = max / (maxBins - 1) - min / (maxBins - 1);
  // Also if they differ only by rounding errors.
  if (narrowest <= 1e-10 * Math.max(-min, max)) return { from: min, width: 0, counts: [sorted.length] };
  // Integer values, such as hops, get bins of at least 1, so that no empty bins appear between
  // them.
  const width = roundWidth(sorted.every(Number.isInteger) ? Math.max(1, narrowest) : narrowest);
  // A value on an edge must not slip below it: 0.3 / 0.1 is 2.9999999999999996.
  const binOf = (value: number) => Math.floor(value / width + 1e-12);
  const first = binOf(min);
  const counts = new Array<number>(binOf(max) - first + 1).fill(0);
  for (let i = 0; i < sorted.length; i++) counts[binOf(sorted[i]) - first]++;
  return { from: withoutNoise(first * width), width, counts };
}

/** The smallest round number that is not below this one. */
function roundWidth(min: number): number {
  const [, exponent] = min.toExponential().split('e');
  const widths = [1, 2, 5, 10].map((factor) => Number(`${factor}e${exponent}`));
  return widths.find((width) => width >= min) ?? widths[3];
}

/** 0.15000000000000002 is 0.15. */
function withoutNoise(value: number): number {
  return Number(value.toPrecision(12));
}

export interface Bin {
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

export function binsOf({ from, width, counts }: Histogram): readonly Bin[] {
  const edge = (bin: number) => withoutNoise(from + bin * width);
  return counts.map((count, bin) => ({ from: edge(bin), to: edge(bin + 1), count }));
}
