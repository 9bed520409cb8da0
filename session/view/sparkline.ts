/** Rows of bars, for both a report and the dashboard. */
import { maxOf, minOf } from '../../sim/base/collections.ts';

const BARS = '▁▂▃▄▅▆▇█';

/** The values as one row of bars, scaled from their minimum to their maximum. NaN is a gap. */
export function sparkline(values: readonly number[], columns: number): string {
  const shown = downsample(values, columns);
  const known = shown.filter((value) => !Number.isNaN(value));
  const min = minOf(known);
  const max = maxOf(known);
  return shown
    .map((value) => {
      if (Number.isNaN(value)) return ' ';
      if (max === min) return max === 0 ? BARS[0] : BARS[3];
      return BARS[Math.min(BARS.length - 1, Math.floor(((value - min) / (max - min)) * BARS.length))];
    })
    .join('');
}

/** Reduces the values to `count` means of consecutive ones. */
export function downsample(values: readonly number[], count: number): readonly number[] {
  if (values.length <= count) return values;
  return Array.from({ length: count }, (_, i) => {
    const stretch = values.slice(
      Math.floor((i * values.length) / count),
      Math.floor(((i + 1) * values.length) / count),
    );
    const known = stretch.filter((value) => !Number.isNaN(value));
    return known.length === 0 ? Number.NaN : known.reduce((sum, value) => sum + value, 0) / known.length;
  });
}
