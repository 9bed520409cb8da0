/** From a key to an action, by what is open. */

import { findAction, findLessonAction } from '../keys/bindings.ts';
import { EDITS } from '../keys/edits.ts';
import { parseClick } from '../keys/mouse.ts';
import type { UiAction } from './action.ts';
import { waitingQuestion } from './prompt.ts';
import type { Ui } from './ui.ts';

/** The actions that work while a help page is open. */
const PAGE_KEYS: ReadonlySet<string> = new Set([
  'up',
  'down',
  'page up',
  'page down',
  'help',
  'definitions',
  'colours',
  'large type',
  'repaint',
  'quit',
]);

const CLOSE: UiAction = { type: 'named', name: 'close' };

/** Whether a long text is open. `q` closes it, as in a pager. */
export function isReading({ overlay }: Ui): boolean {
  return overlay?.kind === 'help' || overlay?.kind === 'definitions';
}

/** Whether a key is typed into a prompt. A digit opens the prompt of a lesson's question. */
export function isTyping(key: string, ui: Ui): boolean {
  if (ui.overlay?.kind === 'prompt') return true;
  return /^\d$/.test(key) && ui.overlay === null && ui.focus === 'lesson' && waitingQuestion(ui) !== null;
}

/**
 * What a key does now; null for nothing.
 * @param key its name (`space`, `left`, `ctrl+c`), or the character itself.
 */
export function interpretKey(key: string, ui: Ui): UiAction | null {
  const { overlay } = ui;
  if (findAction(key) === 'suspend') return { type: 'named', name: 'suspend' };
  if (key === 'q' && isReading(ui)) return CLOSE;
  const cell = parseClick(key);
  if (cell !== null && (overlay === null || overlay.kind === 'prompt')) return { type: 'click', ...cell };
  if (overlay === null) return interpretOnScreen(key, ui);
  if (overlay.kind === 'prompt') return interpretInPrompt(key);
  if (overlay.kind === 'what-if' && key !== 'ctrl+c') return key === 'escape' ? CLOSE : { type: 'choose', key };
  // Any other key closes a page, and does nothing behind it.
  return PAGE_KEYS.has(findAction(key) ?? '') ? interpretBinding(key) : CLOSE;
}

function interpretInPrompt(key: string): UiAction | null {
  if (key === 'tab') return { type: 'complete', step: 1 };
  if (key === 'shift+tab') return { type: 'complete', step: -1 };
  const edit = EDITS.get(key);
  if (edit !== undefined) return { type: 'edit', edit };
  if (key === 'space') return { type: 'typed', text: ' ' };
  const isCharacter = [...key].length === 1;
  return isCharacter ? { type: 'typed', text: key } : null;
}

/** A lesson that has the focus gets the key first. */
function interpretOnScreen(key: string, ui: Ui): UiAction | null {
  const name = ui.lesson !== null && ui.focus === 'lesson' ? findLessonAction(key) : null;
  if (name === null) return interpretBinding(key);
  if (name === 'lesson stop') return { type: 'stop', stop: Number(key) - 1 };
  if (name === 'lesson letter') return { type: 'letter', letter: key };
  return { type: 'named', name };
}

function interpretBinding(key: string): UiAction | null {
  const name = findAction(key);
  return name === null ? null : { type: 'named', name };
}
