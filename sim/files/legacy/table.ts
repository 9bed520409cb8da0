/**
 * Parses a table as R, pandas, spreadsheets and archives write it. All input tables go through
 * here: separators, quotes, comments, empty rows, and decimal commas.
 */

/** A line of the table. */
export interface TableRow {
  readonly file: string;
  /** From 1. */
  readonly line: number;
  readonly text: string;
  /** Without quotes, and without spaces around them. */
  readonly cells: readonly string[];
}

export interface Table {
  readonly rows: readonly TableRow[];
  /** The words of each comment above the first row: archives name their columns there. */
  readonly comments: readonly (readonly string[])[];
  /** What separates the cells; a space stands for any number of spaces and tabs. */
  readonly separator: Separator;
}

type Separator = '\t' | ';' | '|' | ',' | ' ';

/**
 * `#` begins a comment, and `%` or `//` at the start of a line too. Lines without any content are
 * left out.
 */
export function parseTable(file: string, text: string): Table {
  const lines = text.split('\n');
  const contents = lines.map(withoutComment);
  const separator = detectSeparator(contents.filter((line) => line !== '').slice(0, SAMPLE));
  const rows: TableRow[] = [];
  for (const [index, content] of contents.entries()) {
    if (content === '') continue;
    const cells = splitCells(content, separator);
    if (cells.some((cell) => cell !== '')) rows.push({ file, line: index + 1, text: lines[index], cells });
  }
  const comments = lines
    .slice(0, (rows[0]?.line ?? 1) - 1)
    .filter((line) => /^\s*[#%]/.test(line))
    .map((line) => line.replace(/^[\s#%]+/, '').split(/[\s,;|]+/));
  return { rows, comments, separator };
}

/** Lines from which the separator is found. */
const SAMPLE = 50;

function withoutComment(line: string): string {
  if (/^\s*(%|\/\/)/.test(line)) return '';
  if (!line.includes('#')) return line.trim();
  // A `#` in quotes belongs to the cell.
  return (/^(?:"[^"]*"|[^"#])*/.exec(line)?.[0] ?? '').trim();
}

/** The one that most lines have: a title above the table has none. */
function detectSeparator(lines: readonly string[]): Separator {
  const mostHave = (pattern: RegExp) =>
    2 * lines.filter((line) => pattern.test(withoutQuotes(line))).length > lines.length;
  if (mostHave(/\t/)) return '\t';
  if (mostHave(/;/)) return ';';
  if (mostHave(/\|/)) return '|';
  // `10,5 20,25` has decimal commas and is separated by spaces.
  if (mostHave(/,/) && !mostHave(/^[\d.eE+-]*(,\d+)?(\s+[\d.eE+-]+(,\d+)?)+$/)) return ',';
  return ' ';
}

function withoutQuotes(line: string): string {
  return line.replace(/"[^"]*"/g, '""');
}

function splitCells(line: string, separator: Separator): readonly string[] {
  if (!line.includes('"')) {
    return separator === ' ' ? line.split(/\s+/) : line.split(separator).map((cell) => cell.trim());
  }
  const between = separator === ' ' ? '\\s' : `\\${separator}`;
  const cells = line.matchAll(
    new RegExp(`(?:^|${between})\\s*(?:"((?:[^"]|"")*)"[^${between}]*|([^${between}]*))`, 'g'),
  );
  return Array.from(cells, ([, quoted, plain]) => quoted?.replaceAll('""', '"') ?? plain.trim());
}

/** Whether the cell is a marker for a missing value, such as `NA`. */
export function isEmpty(cell: string): boolean {
  return /^(|-|\?|na|n\/a|nan|null|none|nil|\.)$/i.test(cell);
}

/** NaN if the cell is no number. */
export function parseNumber(cell: string): number {
  const number = cell === '' ? Number.NaN : Number(cell);
  return Number.isNaN(number) && /^[+-]?\d+,\d+$/.test(cell) ? Number(cell.replace(',', '.')) : number;
}

/** Null if the cell is no number. */
export function parseNumberOrNull(cell: string): number | null {
  const number = parseNumber(cell);
  return Number.isNaN(number) ? null : number;
}

/** A column name in lower case, without punctuation and units: `Start Time (s)` is `starttime`. */
export function normalizeColumnName(cell: string): string {
  return cell
    .toLowerCase()
    .replace(/\(.*\)|\[.*\]/, '')
    .replace(/[^a-z]/g, '');
}
