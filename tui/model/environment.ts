/** What the reducer knows of the screen and the run. */
import type { ViewModel } from '../../player/view-model/view-model.ts';
import type { ActionName } from '../keys/bindings.ts';
import type { Colours } from '../screen/theme.ts';
import type { PanelName } from './ui.ts';

/** What the reducer needs besides its state, such as the order in which `n` selects nodes. */
export interface Environment {
  readonly view: ViewModel;
  readonly order: readonly number[];
  /** The panels through which the focus moves. */
  readonly panels: readonly PanelName[];
  /** The number of rows in a page. */
  readonly page: number;
  /** The path that the cursor of the inspector is on, if it can be opened or closed. */
  readonly pathAtCursor: string | null;
  /** The long text that is open beside the picture, if any. */
  readonly reading: Reading | null;
  /** By how many lines the open comparison can scroll. */
  readonly hiddenLines: number;
  /** Whether a long seek or a search is in progress. */
  readonly isSeeking: boolean;
  /** What the terminal can show. */
  readonly colours: Colours;
  /** The file for a recording: the current one, or a free name. */
  readonly recordingName: () => string;
  readonly findClicked: (x: number, y: number) => Clicked | null;
}

export interface Reading {
  readonly panel: PanelName;
  /** How many of its lines are shown, and how many lie below them. */
  readonly rows: number;
  readonly below: number;
}

/** A node of the picture, a moment of the timeline, or a tab. */
export type Clicked = { readonly node: number } | { readonly timeUs: number } | { readonly tab: ActionName };
