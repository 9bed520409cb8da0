/** Lines to and from a child process. Steps are synchronous, and Node can block only on files. */
import { closeSync, readSync, writeSync } from 'node:fs';

const NEWLINE = 10;

const buffer = Buffer.alloc(1 << 16);

/** The ends of two named pipes. The other side writes only ASCII. */
export class Pipes {
  private readonly input: number;
  private readonly output: number;

  constructor(input: number, output: number) {
    this.input = input;
    this.output = output;
  }

  /**
   * Writes a line, and waits for a line of JSON. If the other side dies instead, the result is all
   * that it wrote, which may be nothing.
   */
  exchange<T>(line: string): { readonly response: T } | { readonly remainder: string } {
    this.write(Buffer.from(`${line}\n`));
    let text = '';
    for (let length = this.read(); length > 0; length = this.read()) {
      text += buffer.toString('latin1', 0, length);
      if (buffer[length - 1] === NEWLINE && text.startsWith('{')) return { response: JSON.parse(text) };
    }
    return { remainder: text };
  }

  close(): void {
    closeSync(this.input);
    closeSync(this.output);
  }

  private write(bytes: Buffer): void {
    try {
      for (let at = 0; at < bytes.length;) at += retry(() => writeSync(this.input, bytes, at));
    } catch (error) {
      // The read that follows finds the end of the pipe.
      if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error;
    }
  }

  private read(): number {
    return retry(() => readSync(this.output, buffer));
  }
}

/** A signal, such as that of a resized terminal, can interrupt a system call. */
function retry(call: () => number): number {
  for (;;) {
    try {
      return call();
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EINTR') throw error;
    }
  }
}
