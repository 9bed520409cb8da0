import { readFileSync } from 'node:fs';
import { DataFileError } from '../../../sim/files/reading.ts';
import { columnOf } from '../../../sim/files/table.ts';

export const sample = (name: string): string => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8');

/** `2:5`: the line and the column of a refusal. */
export function placeOf(read: () => unknown): string | null {
  try {
    read();
    return null;
  } catch (error) {
    if (!(error instanceof DataFileError)) throw error;
    const { row, cell } = error.refusal;
    return `${row?.line}:${row === undefined || cell === undefined ? 1 : columnOf(row, cell)}`;
  }
}

/** The result of a reader, or its refusal as `refused in line 2: what was found; the settings`. */
export function outcomeOf(read: () => string): string {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof DataFileError)) throw error;
    const { row, cell = 0, found = row?.cells[cell] ?? '', expected, setting = '' } = error.refusal;
    return `refused${row === undefined ? '' : ` in line ${row.line}`}: ${found}; expected ${expected}; ${setting}`;
  }
}
