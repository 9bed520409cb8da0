/**
 * The results of many runs, each written as soon as its run ends, so that an interrupted hunt or
 * study can continue.
 *
 * A journal is NDJSON. Lines are only appended, so a killed process leaves at most one incomplete
 * line, the last, which is dropped.
 */

import { appendFileSync, mkdirSync, readFileSync, truncateSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseJsonLine } from '../../platform/load/read.ts';
import { tryOrExplain } from '../../platform/process/errors.ts';
import { resolveUserPath } from '../../platform/process/user.ts';
import { decodeTextLossy } from '../../sim/files/text.ts';
import { writeAtomically } from '../files/write.ts';
import type { Shell } from '../shell/shell.ts';

export class Journal<Result> {
  /** As the user would write it. */
  readonly file: string;
  private readonly path: string;

  /** Opens it for more lines, and creates what is missing. @throws InputError if that is not possible. */
  constructor(file: string, env: Shell['env']) {
    this.file = file;
    this.path = resolveUserPath(file, env);
    tryWrite(dirname(file), () => {
      mkdirSync(dirname(this.path), { recursive: true });
      // Also finds out whether the file can be written.
      appendFileSync(this.path, '');
      dropTornLine(this.path);
    });
  }

  append(line: Result): void {
    tryWrite(this.file, () => appendFileSync(this.path, toJsonLine(line)));
  }

  /** Replaces all lines. Threads end in any order, but a finished journal has one order. */
  write(lines: readonly Result[]): void {
    tryWrite(this.file, () => writeAtomically(this.path, lines.map(toJsonLine).join('')));
  }
}

/** The complete lines of a journal. @throws InputError when it comes to a damaged one. */
export function* readJournal(file: string, env: Shell['env']): Generator<unknown, undefined> {
  const text = tryOrExplain(file, () => decodeTextLossy(readFileSync(resolveUserPath(file, env))));
  for (const [index, line] of text.split('\n').slice(0, -1).entries())
    yield parseJsonLine(line, `${file}:${index + 1}`);
}

export function toJsonLine(value: unknown): string {
  return `${JSON.stringify(value)}\n`;
}

/** @throws InputError if the action cannot write, for example because the disk is full. */
export function tryWrite(location: string, action: () => void): void {
  tryOrExplain(`${location}: it cannot be written`, action);
}

/** Removes an incomplete last line, so that the next entry begins a new one. */
function dropTornLine(path: string): void {
  const bytes = readFileSync(path);
  const end = bytes.lastIndexOf('\n') + 1;
  if (end < bytes.length) truncateSync(path, end);
}
