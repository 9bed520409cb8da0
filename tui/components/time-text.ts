import { clockText, type ViewModel } from '../../player/view/view-model.ts';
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
