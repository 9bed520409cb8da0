/** The keys that edit a prompt, as in a shell. A prompt ignores all other keys with ctrl or alt. */

const KEYS = {
  left: ['left', 'ctrl+b'],
  right: ['right', 'ctrl+f'],
  'word left': ['alt+b', 'alt+left', 'ctrl+left'],
  'word right': ['alt+f', 'alt+right', 'ctrl+right'],
  start: ['home', 'ctrl+a'],
  end: ['end', 'ctrl+e'],
  'rub out': ['backspace'],
  delete: ['delete', 'ctrl+d'],
  'rub out word': ['alt+backspace', 'ctrl+w'],
  'delete word': ['alt+d'],
  'delete to end': ['ctrl+k'],
  clear: ['ctrl+u'],
  submit: ['enter'],
  cancel: ['escape', 'ctrl+c'],
};

export type Edit = keyof typeof KEYS;

/** By the name of a key. */
export const EDITS: ReadonlyMap<string, Edit> = new Map(
  Object.entries(KEYS).flatMap(([edit, keys]) => keys.map((key) => [key, edit as Edit])),
);
