/**
 * Makes text from a file safe to print. Some characters control a terminal: they change its title,
 * its colours, the clipboard or the direction of text. Here they become JSON escapes such as
 * `\u001b`.
 */
const CONTROL_CHARACTERS = /[\p{Control}\u202a-\u202e\u2066-\u2069]/gu;

/** For text inside one line: escapes line breaks too. */
export function escapeLine(text: string): string {
  return text.replace(CONTROL_CHARACTERS, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** For text of several lines: keeps line breaks and tabs. */
export function escapeText(text: string): string {
  return text.replace(/[^\n\t]+/g, escapeLine);
}

/** Escapes all texts in plain data, and the names of its keys. */
export function escapeDeep<T>(data: T): T {
  return escapeValue(data) as T;
}

function escapeValue(data: unknown): unknown {
  if (typeof data === 'string') return escapeText(data);
  if (Array.isArray(data)) return data.map(escapeValue);
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [escapeLine(key), escapeValue(value)]));
}

/**
 * One argument for bash, zsh, cmd.exe and PowerShell, which have only double quotes in common. Text
 * that a shell would expand inside them is quoted for a POSIX shell. PowerShell reads a bare comma
 * as a list and a leading `@` as a variable, and zsh a leading `=` as a command's path.
 */
export function shellQuote(text: string): string {
  if (/^(?![@=])[\w@%+=:./-]+$/.test(text)) return text;
  return /["$`!]|\\(\\|\n|$)/.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : `"${text}"`;
}

/** For the text of an element, and for an attribute in double quotes. It also serves XML. */
export const escapeHtml = (text: string) => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
