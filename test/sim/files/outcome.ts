import { readFileSync } from 'node:fs';
import { DataFileError } from '../../../sim/files/reading.ts';

export const sample = (name: string): string => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8');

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
