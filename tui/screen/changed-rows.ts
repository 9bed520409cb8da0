/** Frames reach a terminal or a cast as the rows that changed. */

/**
 * Moves the cursor to each changed row. The row is erased before it is written: erasing after a
 * full row would remove its last character.
 */
export function changedRows(before: readonly string[], rows: readonly string[]): string {
  return rows.map((row, y) => (row === before[y] ? '' : `\u001b[${y + 1};1H\u001b[K${row}`)).join('');
}

/** Terminals that know this pair show what is between them at once. */
const [BEGIN, END] = ['\u001b[?2026h', '\u001b[?2026l'];
const ERASE_SCREEN = '\u001b[2J';

/**
 * A terminal for Ink with its option `debug`, which writes every frame whole. Ink can compare
 * frames itself (`incrementalRendering`), but looks for the first letter that changed in each row.
 * That takes almost as long as everything else in a frame.
 */
export class FrameTerminal {
  readonly stdout: NodeJS.WriteStream;
  private readonly terminal: NodeJS.WriteStream;
  /** Those on the screen; null if that is not known. */
  private rows: readonly string[] | null = null;

  constructor(terminal: NodeJS.WriteStream) {
    this.terminal = terminal;
    this.stdout = new Proxy(terminal, {
      get: (_, key) => {
        if (key === 'write') return this.write;
        const value = Reflect.get(terminal, key);
        return typeof value === 'function' ? value.bind(terminal) : value;
      },
    });
  }

  /** The next frame is written whole, for example because the window has another size. */
  forget(): void {
    this.rows = null;
  }

  private readonly write = (text: string, written?: () => void): boolean => {
    const isFrame = text !== '' && !text.startsWith('\u001b[?');
    return this.terminal.write(isFrame ? this.changesTo(text.split('\n')) : text, written);
  };

  private changesTo(rows: readonly string[]): string {
    const changes = changedRows(this.rows ?? [], rows);
    const erased = this.rows === null ? ERASE_SCREEN : '';
    this.rows = rows;
    return changes === '' ? '' : `${BEGIN}${erased}${changes}${END}`;
  }
}
