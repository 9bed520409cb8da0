/**
 * Tells the header of an edge list from its first link. A header has known names, such as `source`
 * and `target`, or words above numbers. Otherwise only the scenario can say it.
 */
import {
  type Body,
  belowHeader,
  findHeader,
  HEADER_SETTING,
  hasColumn,
  type NameTests,
  withoutTitles,
} from './columns.ts';
import { wordsOf } from './names.ts';
import { isNumber, isWord } from './numbers.ts';
import type { DelayOptions } from './options.ts';
import { type Row, refuse } from './reading.ts';
import { MAX_TITLE_ROWS, type Table, widthOf } from './table.ts';

/** `source`, then `FromNodeId` or `node_from`, but not the node `source-1`. */
function endNames(word: string): NameTests {
  const [alone, joined] = [new RegExp(`^(${word})$`), new RegExp(`^(${word})(node|host|peer)?(id|name)?$`)];
  const isPart = (words: readonly string[]) =>
    !words.some((each) => /^\d/.test(each)) && [words[0], words.at(-1)].some((each) => alone.test(each ?? ''));
  return [
    (name) => alone.test(wordsOf(name).join('')),
    (name) => joined.test(wordsOf(name).join('')),
    (name) => isPart(wordsOf(name)),
  ];
}

export const FROM_NAMES = endNames('from|source|src|origin|sender');
export const TO_NAMES = endNames('to|target|dest|destination|dst|receiver');

/** The index of the first of two columns such as `u,v`, `node1,node2` or `host_a,host_b`; or -1. */
export function findPairOfNames(names: readonly string[]): number {
  const texts = names.map((name) => wordsOf(name).join(' '));
  return texts.findIndex((text, index) => /^(u,v|i,j|(.+) 1,\2 2|(.+) a,\3 b)$/.test(`${text},${texts[index + 1]}`));
}

/** @returns null unless a line has the names that the scenario chooses, or the usual ones. */
export function findNamedHeader(table: Table, { columns = {} }: Pick<DelayOptions, 'columns'>): Body | null {
  const chosen = Object.values(columns).filter((choice) => typeof choice === 'string');
  return findHeader(table, (names) => {
    if (chosen.length > 0) return names.length > 1 && chosen.some((choice) => hasColumn(names, choice, []));
    const [from, to] = [FROM_NAMES, TO_NAMES].map((tests) =>
      names.findIndex((name) => tests.some((test) => test(name))),
    );
    // A title such as `Links from Lima to Quito` has these words too.
    const isTitle = table.separator === ' ' && names.length > widthOf(table.rows[table.rows.length - 1]) + 1;
    return from >= 0 && to >= 0 && from !== to && !isTitle;
  });
}

export function splitEdgeList(table: Table, options: Pick<DelayOptions, 'header' | 'columns'>): Body {
  const rows = withoutTitles(table.rows);
  if (options.header === false) return { header: undefined, rows };
  const named = findNamedHeader(table, options);
  if (named !== null) return named;
  if (options.header === true || table.hasRule || isNumbered(rows)) return belowHeader(rows, table);
  const start = countRowsAbove(rows);
  const above = rows[start - 1];
  const first = rows[start];
  if (above !== undefined && (first === undefined || Math.abs(widthOf(above) - widthOf(first)) <= 1)) {
    const isLikeLink = first === undefined || (widthOf(above) <= widthOf(first) && !first.cells.some(isNumber));
    if (isLikeLink && !hasUsualNames(above, first)) refuseFirstRow(rows[first === undefined ? 0 : start - 1]);
    if (isLikeLink || isHeaderOf(above, first)) return belowHeader(rows.slice(start - 1), table);
  }
  const links = rows.slice(start);
  if (standsOut(links)) refuseFirstRow(links[0]);
  return { header: undefined, rows: links };
}

function refuseFirstRow(row: Row): never {
  return refuse({
    row,
    found: 'a line that may be a header or a link',
    expected: 'to know which',
    setting: HEADER_SETTING,
  });
}

/** pandas leaves the corner above its index empty, and numbers columns that have no names. */
function isNumbered([{ cells }, ...rows]: readonly Row[]): boolean {
  const counts = cells.every((cell, index) => cell === String(index));
  return (
    cells[0] === '' || (counts && rows.length > 0 && rows.every((row) => isWord(row.cells[0]) && isWord(row.cells[1])))
  );
}

/** Titles and a header begin with a word that is no node of a later link, or have one above a delay. */
function countRowsAbove(rows: readonly Row[]): number {
  const width = widthOf(rows[rows.length - 1]);
  const start = rows.findIndex((row, index) => {
    const words = row.cells.slice(0, 2).filter(isWord);
    const isText = isWord(row.cells[0]) && (!row.cells.some(isNumber) || widthOf(row) > Math.max(width, 3));
    const isUsedBelow = ({ cells }: Row, at: number) =>
      at > index && (words.includes(cells[0]) || words.includes(cells[1]));
    const isAboveNumber = isWord(row.cells[2]) && isNumber(rows[index + 1]?.cells[2]);
    return !isText || index > MAX_TITLE_ROWS || rows.length === 1 || (!isAboveNumber && rows.some(isUsedBelow));
  });
  return start < 0 ? rows.length : start;
}

/** Between spaces, a title has several cells too. R writes no name above its row numbers. */
function isHeaderOf(above: Row, first: Row): boolean {
  return (
    widthOf(above) === widthOf(first) ||
    (widthOf(above) < widthOf(first) && widthOf(first) > 3) ||
    above.cells.length === first.cells.length
  );
}

/** `node1,node2` is a link if the next line has `node3`. */
function hasUsualNames({ cells }: Row, next: Row | undefined): boolean {
  const stemOf = (name: string) => name.replace(/(?<!\d)\d+$/, '');
  return findPairOfNames(cells) >= 0 && next !== undefined && stemOf(cells[0]) !== stemOf(next.cells[0]);
}

/** `Nodes,4` above numbered nodes, or the counts `4 5` above links with delays. */
function standsOut([first, ...others]: readonly Row[]): boolean {
  const hasNumbers = ({ cells }: Row) => isNumber(cells[0]) && isNumber(cells[1]);
  if (others.length < 2 || !others.every(hasNumbers)) return false;
  return isWord(first.cells[0]) || (first.cells.length === 2 && others.every((row) => widthOf(row) > 2));
}
