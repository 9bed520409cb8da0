/** The state of the author's panel. */

import type { RunData } from '../../../../../player/recording/run-data.ts';
import type { Draft, DraftStop } from '../../../authoring/draft.ts';
import type { DraftError } from '../../../authoring/draft-file.ts';

export interface AuthorState {
  /** Null until the first stop is added. It stays when the panel is closed. */
  readonly draft: Draft | null;
  readonly mode: 'closed' | 'writing' | 'trying';
  /** The id of the stop whose form is open; null for the list. */
  readonly open: number | null;
  /** From the last validation. Errors are not shown before the author closes a stop. */
  readonly errors: readonly DraftError[];
  readonly notice: AuthorNotice | null;
  /** The finished lesson, while the author chooses how to save it. */
  readonly saving: RunData | null;
  /** A call to the worker is pending. */
  readonly isBusy: boolean;
  /** False if the browser refuses to store the draft. */
  readonly isStored: boolean;
}

/** The result of the author's last action. */
export type AuthorNotice =
  /** The current position is on another branch than this stop. */
  | { readonly kind: 'other run'; readonly stop: DraftStop }
  | { readonly kind: 'deleted'; readonly what: 'step' | 'choice'; readonly before: Draft }
  | { readonly kind: 'failed'; readonly text: string };

export const CLOSED: AuthorState = {
  draft: null,
  mode: 'closed',
  open: null,
  errors: [],
  notice: null,
  saving: null,
  isBusy: false,
  isStored: true,
};
