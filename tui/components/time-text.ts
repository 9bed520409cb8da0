import { clockText, type ViewModel } from '../../session/view/view-model.ts';
import type { Ui } from '../model/ui.ts';

/** A time of the run. In a lesson it ends at milliseconds, since more would only distract. */
export function timeText(us: number, { lesson }: Ui, { about }: Pick<ViewModel, 'about'>): string {
  const text = clockText(us, about.durationUs);
  return lesson === null ? text : text.slice(0, -3);
}
