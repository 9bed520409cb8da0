/**
 * All readers follow one rule: names, units and directions in the file count. Where two readings
 * are possible, they refuse, show the line, and name the setting that decides. Otherwise they note
 * how they have read the file, for the report.
 */
import type { FileOptions } from './options.ts';

/** A line of a file, with the values in it. */
export interface Row {
  /** From 1. */
  readonly line: number;
  readonly text: string;
  /** Without quotes, and without spaces around them. */
  readonly cells: readonly string[];
}

export interface Refusal {
  /** Missing if the cause is the file as a whole. */
  readonly row?: Row | undefined;
  /** The index of the wrong cell in the row. */
  readonly cell?: number | undefined;
  /** By default the content of that cell. */
  readonly found?: string;
  readonly expected: string;
  /** The settings that choose a reading, as the subject of "decides". */
  readonly setting?: string;
  /** The settings that take the file as it stands, if it has such a reading. */
  readonly literal?: FileOptions;
}

export class DataFileError extends Error {
  override readonly name = 'DataFileError';
  readonly refusal: Refusal;

  constructor(refusal: Refusal) {
    super(`expected ${refusal.expected}`);
    this.refusal = refusal;
  }
}

export function refuse(refusal: Refusal): never {
  throw new DataFileError(refusal);
}

/** How a file was read. */
export class Notes {
  /** The parts of the file's line in the report. */
  readonly parts: string[] = [];

  add(part: string): void {
    this.parts.push(part);
  }

  /** The line for the report. */
  after(summary: string): string {
    return [summary, ...this.parts].join('; ');
  }
}

/** `a, b, c and 2 more` */
export function listSome(names: readonly string[], shown = 5): string {
  return names.slice(0, shown).join(', ') + (names.length > shown ? ` and ${names.length - shown} more` : '');
}
