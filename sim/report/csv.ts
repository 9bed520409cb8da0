/** Tables as CSV (RFC 4180). All tables are written here, because their cells have users' text. */
import { escapeText } from '../base/escape.ts';

export type CsvTable = readonly (readonly (string | number | null)[])[];

export function csvText(rows: CsvTable): string {
  return rows.map((row) => `${row.map(field).join(',')}\r\n`).join('');
}

/**
 * A spreadsheet runs a cell that begins like a formula. One that splits lines at `;` or at tabs
 * ignores our quotes, so a cell can also begin after these characters, and after a line break.
 */
const FORMULA_START = /(^|[;\t\n])(?="*[=+@-])/g;

function field(value: string | number | null): string {
  if (typeof value !== 'string') return value === null ? '' : String(value);
  const text = escapeText(value.replaceAll('\r\n', '\n')).replace(FORMULA_START, "$1'");
  return /[",;\t\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
