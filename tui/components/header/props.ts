/** What the header is drawn from. */

import type { Activity } from '../../../player/session/state.ts';
import type { ViewModel } from '../../../player/view-model/view-model.ts';
import type { Ui } from '../../model/ui.ts';

/**
 * - `compact`: the timeline stands beside the title.
 * - `tall`: the timeline has a row of its own.
 * - `calm`: like `tall`, with a headline of two rows, and a shorter title.
 */
export type HeaderForm = 'compact' | 'tall' | 'calm';

export interface HeaderProps {
  readonly ui: Ui;
  readonly view: ViewModel;
  readonly activity: Activity;
  readonly form: HeaderForm;
  readonly columns: number;
}

/** @param rows those that the layout of the screen gives to the header. */
export function selectHeaderForm(rows: number): HeaderForm {
  if (rows <= 2) return 'compact';
  return rows === 3 ? 'tall' : 'calm';
}
