/** The state of play mode. */

import type { Challenge, Play } from '../../../../sim/scenario/play.ts';
import type { PreviewResult } from '../../preview.ts';

/** A run that has been played to its end. */
export interface FinishedRun extends PreviewResult {
  /** For each control, as in `Control.at`. */
  readonly positions: readonly (number | null)[];
  /** The number of the user's injections. */
  readonly changes: number;
  /** The predicted percentage of correct responses; null if the user made no guess. */
  readonly guess: number | null;
  /** The challenge whose goal was added to the expectations. */
  readonly challenge: Challenge | null;
}

export interface PlayState {
  readonly play: Play;
  readonly positions: readonly (number | null)[];
  readonly before: FinishedRun | null;
  readonly now: FinishedRun | null;
  /** The progress of the current preview, from 0 to 1; null if none is running. */
  readonly progress: number | null;
  /** The controls have moved, and the picture has not followed yet. */
  readonly isAhead: boolean;
  /** Why the controls' values give no valid scenario. */
  readonly error: string | null;
  /** The user's guess for the next run, as typed. */
  readonly guess: string;
  readonly challenge: Challenge | null;
  readonly solved: readonly Challenge[];
  /** The user works on a challenge that the URL cannot keep. */
  readonly isUnsaved: boolean;
}

export function initialPlayState(play: Play): PlayState {
  const positions = play.controls.map(({ at }) => at);
  return {
    play,
    positions,
    before: null,
    now: null,
    progress: 0,
    isAhead: false,
    error: null,
    guess: '',
    challenge: null,
    solved: [],
    isUnsaved: false,
  };
}

/** Null for all but a number from 0 to 100. */
export function parseGuess(text: string): number | null {
  const guess = Number.parseFloat(text);
  return guess >= 0 && guess <= 100 ? guess : null;
}

/** A challenge is solved with the controls alone. */
export function isSolved({ hasPassed, changes }: FinishedRun): boolean {
  return hasPassed && changes === 0;
}
