import { closeSync, ftruncateSync, openSync, rmSync, writeSync } from 'node:fs';
import { openPart } from '../../loader/disk/write.mjs';
import { describeError, describeWriteFailure, InputError } from '../../loader/process/errors.ts';
import type { IncompleteFile } from './incomplete.ts';
import { type Ending, type OutputTarget, parseDescriptor } from './target.ts';
import { describeUnfinished, finishOutput } from './write.ts';

const BUFFERED_CHARACTERS = 1 << 18;
const LINE_FEED = 10;
/** Traces and casts begin with one header line. */
const HEADER_LINES = 1;

/**
 * A file of lines, written synchronously in large pieces. If writing fails, the file ends with its
 * last complete line, and the run continues.
 */
export class LineFile {
  private readonly target: OutputTarget;
  /** Null for a device or a pipe, which is written directly. */
  private readonly part: string | null;
  private readonly descriptor: number;
  private readonly isOurs: boolean;
  private buffered: string[] = [];
  private characters = 0;
  private lines = 0;
  /** Length of the file up to its last complete line. */
  private bytes = 0;
  private lastLine = '';
  private problem: string | null = null;

  /** @param option names the file in messages. @throws InputError if it cannot be written. */
  constructor(option: string, target: OutputTarget) {
    this.target = target;
    const given = parseDescriptor(target.file);
    this.isOurs = given === null;
    try {
      const opened =
        target.holds === 'other'
          ? { part: null, descriptor: given ?? openSync(target.file, 'w') }
          : openPart(target.file);
      this.part = opened.part;
      this.descriptor = opened.descriptor;
    } catch (error) {
      throw new InputError(`${option}: ${target.path} cannot be written: ${describeWriteFailure(error)}`);
    }
  }

  writeLine(line: string): void {
    if (this.problem !== null) return;
    this.lines++;
    this.buffered.push(line, '\n');
    this.characters += line.length;
    if (this.characters > BUFFERED_CHARACTERS) this.flush();
  }

  /**
   * Flushes the buffer, and gives the file its name.
   * @param locate reads the position from a line; null if a file that ends there is of no use.
   * @returns null if the target has all lines.
   */
  close(locate: (lastLine: string) => IncompleteFile['reached'], ending: Ending = {}): IncompleteFile | null {
    this.flush();
    try {
      if (this.isOurs) closeSync(this.descriptor);
    } catch (error) {
      this.problem ??= describeError(error);
    }
    const { target, part, problem, lastLine } = this;
    if (problem === null) {
      if (part === null) return null;
      if (this.lines > HEADER_LINES) return finishOutput(part, target, ending);
      // Only the header was written, so the old file stays.
      rmSync(part, { force: true });
      return null;
    }
    const reached = lastLine === '' ? null : locate(lastLine);
    if (reached === null && part !== null) rmSync(part, { force: true });
    return describeUnfinished(target, reached === null ? null : part, problem, reached);
  }

  private flush(): void {
    const bytes = Buffer.from(this.buffered.join(''));
    this.buffered = [];
    this.characters = 0;
    let written = 0;
    try {
      while (written < bytes.length) written += this.write(bytes, written);
    } catch (error) {
      this.problem = describeError(error);
    }
    const whole = bytes.subarray(0, bytes.subarray(0, written).lastIndexOf(LINE_FEED) + 1);
    this.bytes += whole.length;
    if (whole.length > 0) {
      this.lastLine = whole.subarray(whole.subarray(0, -1).lastIndexOf(LINE_FEED) + 1, -1).toString();
    }
    // A file that the shell opened may have other content too.
    if (written > whole.length && this.isOurs) this.cutOff();
  }

  private write(bytes: Uint8Array, from: number): number {
    try {
      return writeSync(this.descriptor, bytes, from);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
      // The reader of a pipe is slower than this process.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
      return 0;
    }
  }

  /** Removes an incomplete line. */
  private cutOff(): void {
    try {
      ftruncateSync(this.descriptor, this.bytes);
    } catch {
      // A pipe cannot be truncated.
    }
  }
}
