/** The inputs of the reducer: named actions, text for a prompt, and a new size. */
import type { SessionAction } from '../../player/session/action.ts';
import type { ActionName } from '../keys/bindings.ts';
import type { Edit } from '../keys/edits.ts';
import type { Size } from '../screen/surface.ts';
import type { Screen } from './ui.ts';

export type UiAction =
  | { readonly type: 'named'; readonly name: ActionName }
  /** A key while a menu is open. */
  | { readonly type: 'choose'; readonly key: string }
  | { readonly type: 'typed'; readonly text: string }
  | { readonly type: 'edit'; readonly edit: Edit }
  /** A cell of the screen, counted from 0. */
  | { readonly type: 'click'; readonly x: number; readonly y: number }
  /** Tab in a prompt: to the next (1) or previous (−1) completion. */
  | { readonly type: 'complete'; readonly step: 1 | -1 }
  | { readonly type: 'resized'; readonly size: Size }
  /** In a lesson: the number of a stop, from 0. */
  | { readonly type: 'stop'; readonly stop: number }
  /** In a lesson: the letter of a choice or a setting. */
  | { readonly type: 'letter'; readonly letter: string };

/** An effect of the reducer. The session carries out nearly all of them. */
export type Command =
  SessionAction | { readonly kind: 'repaint' } | { readonly kind: 'suspend' } | { readonly kind: 'quit' };

/** The next state of the terminal, and the commands to carry out. */
export interface Transition {
  readonly ui: Screen;
  readonly commands: readonly Command[];
}

export function withoutCommands(ui: Screen): Transition {
  return { ui, commands: [] };
}

export function withCommands(ui: Screen, ...commands: readonly Command[]): Transition {
  return { ui, commands };
}

export function showNotice(ui: Screen, text: string, tone: 'info' | 'warn' = 'info'): Transition {
  return withoutCommands({ ...ui, notice: { text, tone } });
}
