/**
 * What a lesson shows in place of the picture of its run: a sequence diagram, two runs side by side,
 * or the run of the exercise. A figure follows the time of the lesson's run, so both sides of a
 * comparison move together.
 */

import type { ViewModel } from '../view-model/view-model.ts';
import type { SequenceDiagram } from './sequence.ts';
import type { Check } from './verdict.ts';

export type Figure =
  | { readonly kind: 'sequence'; readonly panes: readonly [Pane] }
  | { readonly kind: 'comparison'; readonly panes: readonly [Pane, Pane]; readonly labels: readonly [string, string] }
  | { readonly kind: 'exercise'; readonly panes: readonly [Pane]; readonly seed: number; readonly attempt: number }
  /** A run of the figure cannot be made, for example because the code of its system is missing. */
  | { readonly kind: 'error'; readonly panes: readonly []; readonly message: string };

/** One run at one moment. */
export interface Pane {
  readonly view: ViewModel;
  /** Null for the picture. */
  readonly sequence: SequenceDiagram | null;
  /** The worst of its checks. Without any, that of its results; null if none was judged. */
  readonly verdict: Check | null;
  /** How its operations have ended, the most frequent first. */
  readonly counts: readonly { readonly name: string; readonly count: number }[];
}

/** Then a text about the lesson's own run would seem to be about the other one. */
export const showsOtherRun = (figure: Figure | null): boolean =>
  figure?.kind === 'comparison' || figure?.kind === 'exercise';
