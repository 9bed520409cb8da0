/** The mouse, in xterm's protocols. A click is a key with a name, so scripts and casts have it too. */

export const MOUSE_ON = '\u001b[?1000h\u001b[?1006h';
export const MOUSE_OFF = '\u001b[?1006l\u001b[?1000l';

const WHEEL: Readonly<Record<string, string>> = { 64: 'up', 65: 'down' };

/** The keys of the mouse reports in a terminal's raw input. */
export function parseMouseReports(input: string): readonly string[] {
  return input
    .split('\u001b')
    .slice(1)
    .flatMap((sequence) => {
      const [button, column, row] = parseReport(sequence);
      return button === 0 && column > 0 && row > 0 ? `click ${column} ${row}` : (WHEEL[button] ?? []);
    });
}

/**
 * Button, column and row. Without mode 1006, each is one byte, plus 32. A byte above 127 is lost
 * when the input is decoded as UTF-8, so its value is NaN.
 */
function parseReport(sequence: string): readonly number[] {
  if (!sequence.startsWith('[M')) return /^\[<(\d+);(\d+);(\d+)M/.exec(sequence)?.slice(1).map(Number) ?? [];
  return [2, 3, 4].map((index) => sequence.charCodeAt(index)).map((byte) => (byte < 128 ? byte - 32 : Number.NaN));
}

/** The cell of `click 12 5`, which counts columns and rows from 1; null for another key. */
export function parseClick(key: string): { readonly x: number; readonly y: number } | null {
  const found = /^click (\d+) (\d+)$/.exec(key);
  return found && { x: Number(found[1]) - 1, y: Number(found[2]) - 1 };
}
