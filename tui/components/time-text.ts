/** Times and durations, as the dashboard writes them. */
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { formatDuration } from '../../sim/base/time.ts';
import type { Ui } from '../model/ui.ts';

/** A time of the run. In a lesson it ends at milliseconds, since more would only distract. */
export function timeText(us: number, { lesson }: Ui, { about }: Pick<ViewModel, 'about'>): string {
  const text = clockText(us, about.durationUs);
  return lesson === null ? text : text.slice(0, -3);
}

/** A time of the run for a glance: `8.4s` in a short run, `1:16` in a longer one. */
export function shortTimeText(us: number, { about: { durationUs } }: Pick<ViewModel, 'about'>): string {
  if (durationUs <= 60e6) return `${(Math.floor(us / 1e5) / 10).toFixed(1)}s`;
  return clockText(us, durationUs)
    .slice(0, -7)
    .replace(/^0(?=\d)/, '');
}

/** Virtual time with the digits that the run needs: `3:20.123456` in a run of minutes. */
export function clockText(us: number, durationUs: number): string {
  const seconds = Math.floor(us / 1e6);
  const fraction = String(us % 1e6).padStart(6, '0');
  const two = (n: number) => String(n).padStart(2, '0');
  if (durationUs < 60e6) return `${two(seconds)}.${fraction}`;
  const minutes = `${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}.${fraction}`;
  return durationUs < 3600e6 ? minutes : `${Math.floor(seconds / 3600)}:${minutes}`;
}

/** A short duration: at most three digits and a unit. */
export function shortDuration(us: number): string {
  if (us < 0) return `-${shortDuration(-us)}`;
  // Each limit is where rounding reaches the next unit.
  if (us < 999.5) return `${Math.round(us)}us`;
  if (us < 999_500) return `${(us / 1e3).toPrecision(3)}ms`;
  if (us < 59_950_000) return `${(us / 1e6).toPrecision(3)}s`;
  return formatDuration(Math.round(us / 1e6) * 1e6);
}
