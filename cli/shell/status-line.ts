/** One line on standard error with the progress of a command. */
import type { Shell } from './shell.ts';

const REDRAW_MS = 100;
const BAR = 24;

/** `[############            ]`. */
export function bar(share: number): string {
  const full = Math.floor(share * BAR);
  return `[${'#'.repeat(full)}${' '.repeat(BAR - full)}]`;
}

export class StatusLine {
  private readonly shell: Pick<Shell, 'err' | 'nowMs'>;
  private readonly startedMs: number;
  private readonly longestMs: number;
  private waitMs: number;
  private nextMs: number;
  private isDrawn = false;

  /**
   * On a terminal the line is updated ten times a second. Elsewhere the first line comes after
   * `firstMs`, and each wait is twice the last one, up to `longestMs`. By default there are none.
   */
  constructor(shell: Pick<Shell, 'err' | 'nowMs'>, firstMs = Number.POSITIVE_INFINITY, longestMs = firstMs) {
    this.shell = shell;
    this.startedMs = shell.nowMs();
    this.longestMs = longestMs;
    this.waitMs = shell.err.isTerminal ? REDRAW_MS : firstMs;
    this.nextMs = this.startedMs + this.waitMs;
  }

  get elapsedMs(): number {
    return this.shell.nowMs() - this.startedMs;
  }

  /** Shows the text if it is time for one. */
  show(text: () => string): void {
    const { err, nowMs } = this.shell;
    if (nowMs() < this.nextMs) return;
    if (!err.isTerminal) this.waitMs = Math.min(this.waitMs * 2, this.longestMs);
    this.nextMs = nowMs() + this.waitMs;
    this.isDrawn = err.isTerminal;
    err.write(err.isTerminal ? `\r${text().slice(0, err.columns - 1)}\u001b[K` : `${text()}\n`);
  }

  /** Removes the progress line, and writes one that stays. */
  leave(line = ''): void {
    const { err } = this.shell;
    if (this.isDrawn) err.write('\r\u001b[K');
    this.isDrawn = false;
    if (line !== '') err.write(`${line}\n`);
  }
}
