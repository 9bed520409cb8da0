/** The mouse, in xterm's SGR protocol. A click is a key with a name, so scripts and casts have it too. */

export const MOUSE_ON = '\u001b[?1000h\u001b[?1006h';
export const MOUSE_OFF = '\u001b[?1006l\u001b[?1000l';

const WHEEL: Readonly<Record<string, string>> = { 64: 'up', 65: 'down' };

/** The keys of the terminal's reports in its raw input. Ink drops these reports. */
export function parseMouseReports(input: string): readonly string[] {
  return input
    .split('\u001b')
    .slice(1)
    .flatMap((sequence) => {
      const [, button, column, row] = /^\[<(\d+);(\d+);(\d+)M/.exec(sequence) ?? [];
      return button === '0' ? `click ${column} ${row}` : (WHEEL[button] ?? []);
    });
}

/** The cell of `click 12 5`, which counts columns and rows from 1; null for another key. */
export function parseClick(key: string): { readonly x: number; readonly y: number } | null {
  const found = /^click (\d+) (\d+)$/.exec(key);
  return found && { x: Number(found[1]) - 1, y: Number(found[2]) - 1 };
}
