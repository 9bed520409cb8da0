/** Rows of bars, for both a report and the dashboard. */
import { maxOf, minOf } from '../../sim/base/collections.ts';

/** The highest bar leaves a gap, so that rows of bars do not merge. */
const BARS = '▁▂▃▄▅▆';

/** The scale of a share reaches at least this value, so that a few percent look small. */
const MIN_SHARE_SCALE = 0.25;

/** All values as one row of bars, on a scale that includes zero. Only its bottom has the lowest bar. NaN is a gap. */
export function sparkline(values: readonly number[], columns: number, unit = ''): string {
  const shown = downsample(values, columns);
  const scale = [0, unit === 'ratio' ? MIN_SHARE_SCALE : 0, ...shown.filter(Number.isFinite)];
  const [bottom, top] = [minOf(scale), maxOf(scale)];
  return shown
    .map((value) => {
      if (!Number.isFinite(value)) return ' ';
      if (value === bottom) return BARS[0];
      return BARS[Math.max(1, Math.round(((value - bottom) / (top - bottom)) * (BARS.length - 1)))];
    })
    .join('');
}

/** Of each stretch, keeps the value that is farthest from the mean of all. An average would hide a short outage. */
function downsample(values: readonly number[], count: number): readonly number[] {
  if (values.length <= count) return values;
  const known = values.filter(Number.isFinite);
  const mean = known.reduce((sum, value) => sum + value, 0) / known.length;
  const startOf = (cell: number) => Math.floor((cell * values.length) / count);
  return Array.from({ length: count }, (_, cell) =>
    values
      .slice(startOf(cell), startOf(cell + 1))
      .filter(Number.isFinite)
      .reduce((kept, value) => (Math.abs(kept - mean) > Math.abs(value - mean) ? kept : value), Number.NaN),
  );
}
