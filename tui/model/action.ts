/** The inputs of the reducer: named actions, text for a prompt, and a new size. */
import type { SessionAction } from '../../session/action.ts';
import type { ActionName } from '../keys/bindings.ts';
import type { Size } from '../screen/surface.ts';
import type { Screen } from './ui.ts';

export type UiAction =
  | { readonly type: 'named'; readonly name: ActionName }
  /** A key while a menu is open. */
  | { readonly type: 'choose'; readonly key: string }
  | { readonly type: 'typed'; readonly text: string }
  | { readonly type: 'edit'; readonly edit: Edit }
  | { readonly type: 'resized'; readonly size: Size }
  /** In a lesson: the number of a stop, from 0. */
  | { readonly type: 'stop'; readonly stop: number }
  /** In a lesson: the letter of a choice or a setting. */
  | { readonly type: 'letter'; readonly letter: string };

export type Edit = 'left' | 'right' | 'start' | 'end' | 'rub out' | 'delete' | 'clear' | 'submit' | 'cancel';

/** An effect of the reducer. The session carries out nearly all of them. */
export type Command =
  | SessionAction
  | { readonly kind: 'repaint' }
  | { readonly kind: 'suspend' }
  | { readonly kind: 'quit' };

/** The next state of the terminal, and the commands to carry out. */
export interface Transition {
  readonly ui: Screen;
  readonly commands: readonly Command[];
}
