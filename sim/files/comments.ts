/**
 * Tells the comments of a table from its data. A spreadsheet saves the names `#1` and `Rack #A` without
 * quotes, so between separators, a `#` alone shows no comment.
 */
import { isNumber } from './numbers.ts';
import { type Row, refuse } from './reading.ts';
import type { Separator } from './separator.ts';

/** A spreadsheet puts a comment in quotes if it has a comma. `#N/A` and `#REF!` are its errors. */
const MARKED = /^\s*(?:#(?!N\/A|[A-Z/0]+[!?])|%|\/\/|"# |```)/;
/** As in `# text`, the mark stands apart. */
const SET_OFF = /^\s*"?(?:#+|%+|\/\/+)(?:\s|$)/;
/** Not the `#` in `peer#1`, `Server #1`, or in a cell with a colour. */
const QUOTED_OR_TRAILING = /"[^"]*"|(?:(?<=[\s\d])#(?!\S)|(?<=[^,;|] )#(?!\d|N\/A)).*/g;
/** The rest of a name such as `Rack #A` or `Rack #B2`. */
const LABEL = /^#\p{Lu}\d*\s*(?:[\t,;|]|$)/u;

const SETTING = '`comments: true` or `comments: false`';

export const isMarked = (line: string) => MARKED.test(line);

/** The offset of what may be a comment at the end of a line; -1 for none. */
function findTrailing(line: string, keepsLabels: boolean): number {
  if (!line.includes('#')) return -1;
  const found = [...line.matchAll(QUOTED_OR_TRAILING)].find(([part]) => part[0] === '#');
  if (found === undefined) return -1;
  if (!keepsLabels || !LABEL.test(found[0])) return found.index;
  const next = findTrailing(found[0].slice(1), true);
  return next < 0 ? -1 : found.index + 1 + next;
}

const cutAt = (line: string, offset: number) => (offset < 0 ? line : line.slice(0, offset));

/** What surely is data, or else all that may be, for finding the separator. */
export function sampleData(lines: readonly string[], hasComments: boolean | undefined): readonly string[] {
  const plain = lines.filter((line) => line.trim() !== '' && !isMarked(line));
  if (plain.length === 0) return lines.filter((line) => !SET_OFF.test(line));
  return hasComments === false ? plain : plain.map((line) => cutAt(line, findTrailing(line, !hasComments)));
}

/**
 * @param hasComments as the scenario says.
 * @param split gives the cells of a line.
 * @returns the lines, with empty ones in place of comments.
 */
export function withoutComments(
  lines: readonly string[],
  separator: Separator,
  hasComments: boolean | undefined,
  split: (line: string) => readonly string[],
): string[] {
  const isData = hasComments ? () => false : judgeMarkedLines(lines, separator, hasComments === false, split);
  return lines.map((text, index) => {
    if (isMarked(text) && !isData(index)) return '';
    if (hasComments === false) return text;
    const isSeparated = !hasComments && separator !== ' ' && text.includes(separator);
    const offset = findTrailing(text, isSeparated);
    if (offset < 0 || !isSeparated) return cutAt(text, offset);
    const cells = [text.slice(0, offset), text.slice(offset)];
    return refuseMark({ line: index + 1, text, cells }, 1);
  });
}

/** Makes a function that says whether a line that begins like a comment is a row. */
function judgeMarkedLines(
  lines: readonly string[],
  separator: Separator,
  hasNoComments: boolean,
  split: (line: string) => readonly string[],
): (index: number) => boolean {
  const firstPlain = lines.findIndex((line) => line.trim() !== '' && !isMarked(line));
  const splitFilled = (line: string) => split(line).filter((cell) => cell !== '');
  // Most files have only comments that are set off, and a large one should not be split twice.
  let plain: { readonly names: Set<string>; readonly widths: ReadonlySet<number> } | undefined;
  const readPlain = () => {
    const rows = lines.filter((line) => !isMarked(line)).map(splitFilled);
    return { names: new Set(rows.flat()), widths: new Set(rows.map(({ length }) => length)) };
  };
  return (index) => {
    const text = lines[index];
    const cells = splitFilled(text);
    const isSetOff = SET_OFF.test(text);
    if (cells.length < 2 || (isSetOff && !/^# \d+$/.test(cells[0]))) return false;
    if (hasNoComments) return true;
    plain ??= readPlain();
    const { names, widths } = plain;
    // A name that another row has is no comment.
    if (cells[0].length > 1 && names.has(cells[0])) {
      for (const cell of cells) names.add(cell);
      return true;
    }
    if (isSetOff) return false;
    const isAmongRows = index > firstPlain || /^#\d+$/.test(cells[0]);
    // A row may have empty cells, such as the end of an open session.
    const hasWidthOfRow = widths.has(cells.length) || (isAmongRows && widths.has(split(text).length));
    if (firstPlain >= 0 && !hasWidthOfRow) return false;
    const hasOtherMark = cells.slice(1).some((cell) => /^#\S/.test(cell));
    // Above the first row, archives name their columns or their source in this way.
    const isLikeRow = isAmongRows || cells.some((cell) => isNumber(cell) || names.has(cell));
    if (hasOtherMark || (separator !== ' ' && isLikeRow)) refuseMark({ line: index + 1, text, cells }, 0);
    return false;
  };
}

function refuseMark(row: Row, cell: number): never {
  const found = `a "${row.cells[cell][0]}" that may begin a comment or belong to a name`;
  return refuse({ row, cell, found, expected: 'to know which', setting: SETTING, literal: { comments: true } });
}
