/** Changes of a source text that keep each line at its number. */

/** Replaces the text from `start` to `end`. Edits at one position are made in the order of `rank`. */
interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
  readonly rank: number;
}

const MAX_RANK = 1e9;

/** Wrap inner nodes before outer nodes: inner nodes then open last, and close first. */
export class Edits {
  readonly source: string;
  private readonly edits: Edit[] = [];

  constructor(source: string) {
    this.source = source;
  }

  open(at: number, text: string): void {
    this.edits.push({ start: at, end: at, text, rank: -this.edits.length });
  }

  close(at: number, text: string): void {
    this.edits.push({ start: at, end: at, text, rank: this.edits.length - MAX_RANK });
  }

  /** No other edit may be inside the range. */
  replace(start: number, end: number, text: string): void {
    const lineBreaks = this.source.slice(start, end).replace(/[^\n]+/g, '');
    this.edits.push({ start, end, text: text + lineBreaks, rank: MAX_RANK });
  }

  apply(): string {
    const parts: string[] = [];
    let done = 0;
    for (const { start, end, text } of this.edits.toSorted((a, b) => a.start - b.start || a.rank - b.rank)) {
      parts.push(this.source.slice(done, start), text);
      done = end;
    }
    return parts.join('') + this.source.slice(done);
  }
}
