/**
 * The file to which all processes of a network append their steps, one line of JSON each. A process
 * logs a step before its messages leave, so the order of the lines respects causality.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import type { Address } from '../../sim/contract/protocol-types.ts';
import type { LiveFact } from '../../sim/scenario/live-log.ts';

/** `number` counts the lines of one process, across its restarts. */
export type StepLine = LiveFact & { readonly process: Address; readonly clockUs: number; readonly number: number };

/** A process may die between its write and its line in the log, so the saved file has that line too. */
export interface SavedFile {
  readonly durable: unknown;
  readonly line: StepLine | null;
}

export const stepLogPath = (folder: string) => join(folder, 'steps.ndjson');
export const savedPath = (folder: string, process: Address) => join(folder, `${process}.json`);

/** The first line break ends what a killed process left of its last line. */
export function formatLine(line: StepLine): string {
  return `\n${JSON.stringify(line)}\n`;
}

export class StepLogReader {
  private readonly file: number;
  private readonly buffer = Buffer.alloc(1 << 16);
  private readonly decoder = new StringDecoder();
  private rest = '';

  /** Creates the file. */
  constructor(folder: string) {
    this.file = openSync(stepLogPath(folder), 'w+');
  }

  /** The complete lines since the last call. */
  read(): readonly StepLine[] {
    let text = this.rest;
    for (let bytes = this.buffer.length; bytes === this.buffer.length;) {
      bytes = readSync(this.file, this.buffer);
      text += this.decoder.write(this.buffer.subarray(0, bytes));
    }
    const lines = text.split('\n');
    this.rest = lines.pop() ?? '';
    return lines.flatMap(parseLine);
  }

  close(): void {
    closeSync(this.file);
  }
}

/** A step with a torn line has had no effects. */
function parseLine(line: string): readonly StepLine[] {
  try {
    return line === '' ? [] : [JSON.parse(line)];
  } catch {
    return [];
  }
}
