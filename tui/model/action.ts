/** What can happen on the terminal: the named actions that keys stand for, text for a prompt, another size. */
import type { SessionAction } from '../../session/action.ts';
import type { Size } from '../screen/surface.ts';
import type { Screen } from './ui.ts';

/** Named actions without parameters: what the table of keys maps to. */
export type ActionName =
  // Time
  | 'play or pause'
  | 'event forward'
  | 'event back'
  | 'ten forward'
  | 'ten back'
  | 'next marker'
  | 'previous marker'
  | 'next chapter'
  | 'previous chapter'
  | 'request forward'
  | 'request back'
  | 'go to'
  | 'to the start'
  | 'to the end'
  | 'faster'
  | 'slower'
  | 'full speed'
  | 'play backwards'
  // Looking
  | 'show picture'
  | 'show space-time'
  | 'show log'
  | 'show about'
  | 'show answers'
  | 'show metrics'
  | 'show inspector'
  | 'show branches'
  | 'next panel'
  | 'previous panel'
  | 'up'
  | 'down'
  | 'page up'
  | 'page down'
  | 'enter'
  | 'close'
  | 'next node'
  | 'previous node'
  | 'select node'
  | 'follow'
  | 'next message'
  | 'previous message'
  | 'filter'
  | 'why'
  | 'without cause'
  | 'next wrong answer'
  | 'definitions'
  | 'help'
  | 'large type'
  | 'colours'
  | 'repaint'
  // Doing
  | 'what if'
  | 'mark'
  | 'bookmark'
  | 'to the trunk'
  | 'compare'
  | 'save branch'
  | 'record'
  | 'quit'
  // In a lesson
  | 'lesson on'
  | 'lesson back'
  | 'lesson stop';

export type UiAction =
  | { readonly type: 'named'; readonly name: ActionName }
  /** A key while a menu is open. */
  | { readonly type: 'choose'; readonly key: string }
  | { readonly type: 'typed'; readonly text: string }
  | { readonly type: 'edit'; readonly edit: Edit }
  | { readonly type: 'resized'; readonly size: Size }
  /** In a lesson: the number of a stop, from 0. */
  | { readonly type: 'stop'; readonly stop: number };

export type Edit = 'left' | 'right' | 'start' | 'end' | 'rub out' | 'delete' | 'clear' | 'submit' | 'cancel';

/** What the reducer wants done: nearly always by the session. */
export type Command = SessionAction | { readonly kind: 'repaint' } | { readonly kind: 'quit' };

/** What the terminal remembers next, and what is to be done. */
export interface Reduced {
  readonly ui: Screen;
  readonly commands: readonly Command[];
}
