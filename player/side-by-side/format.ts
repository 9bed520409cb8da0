/** Times, shares and rates, short enough for a row. */
import { formatNumber } from '../../sim/base/format.ts';
import { MILLISECOND, SECOND } from '../../sim/base/time.ts';

/** `1:30`, `0:02.4`, `1:00:00`. */
export function formatTime(us: number): string {
  const seconds = Math.floor(us / SECOND);
  const two = (value: number) => String(value % 60).padStart(2, '0');
  const minutes = Math.floor(seconds / 60);
  const tenths = Math.floor((us % SECOND) / (SECOND / 10));
  const whole =
    minutes < 60 ? `${minutes}:${two(seconds)}` : `${Math.floor(minutes / 60)}:${two(minutes)}:${two(seconds)}`;
  return tenths === 0 ? whole : `${whole}.${tenths}`;
}

/** Rounding never hides a failure. A dash stands for no requests. */
export function formatPercent(count: number, total: number): string {
  if (total === 0) return '–';
  const percent = Math.round((100 * count) / total);
  if (percent === 0 && count > 0) return '<1%';
  return percent === 100 && count < total ? '>99%' : `${percent}%`;
}

/** `84ms`, `1.25s`. */
export function formatLatency(us: number | null): string {
  if (us === null) return '–';
  if (us > 0 && us < MILLISECOND) return '<1ms';
  return us < SECOND ? `${Math.round(us / MILLISECOND)}ms` : `${formatNumber(us / SECOND, 3)}s`;
}

export const formatMessages = (rate: number | null) => (rate === null ? '–' : rate.toFixed(rate < 100 ? 1 : 0));
