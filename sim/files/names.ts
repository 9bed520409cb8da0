/** Compares the names in a file with each other, and with those of a run. */
import { indices } from '../base/collections.ts';
import { type Row, refuse } from './reading.ts';

/**
 * The same for all spellings of one name. R, for example, writes the columns `us-east-1` and `7`
 * as `us.east.1` and `X7`, but leaves the names of rows as they are.
 */
export function nameKey(name: string): string {
  return name
    .normalize('NFC')
    .replace(/^X(?=\d)/, '')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, '-');
}

/** For each wanted name its index among the known ones, or -1. The exact spelling wins. */
export function findNames(wanted: readonly string[], known: readonly string[]): readonly number[] {
  const exact = new Map(known.map((name, index) => [name.normalize('NFC'), index]));
  const found = wanted.map((name) => exact.get(name.normalize('NFC')) ?? -1);
  const taken = new Set(found);
  const free = new Map(known.flatMap((name, index) => (taken.has(index) ? [] : [[nameKey(name), index]])));
  return found.map((index, at) => {
    if (index >= 0 || free.size === 0) return index;
    const key = nameKey(wanted[at]);
    const similar = free.get(key) ?? -1;
    free.delete(key);
    return similar;
  });
}

/** Replaces each -1 with the smallest index that is still unused. */
export function fillInOrder(found: readonly number[]): readonly number[] {
  const taken = new Set(found);
  const unused = indices(found.length).filter((index) => !taken.has(index));
  let next = 0;
  return found.map((index) => (index >= 0 ? index : unused[next++]));
}

export const EXACT_NAMES = { setting: '`exact-names: true`', literal: { 'exact-names': true } } as const;

/** `Ana` and `ana` in one file may be two names, or one with a typo. @param rowOf the first row with a name. */
export function checkSimilarNames(names: readonly string[], rowOf: (name: string) => Row): void {
  const groups = Map.groupBy(names, (name) => nameKey(name.normalize('NFKC')).replace(/-$/, ''));
  const similar = [...groups.values()].find(({ length }) => length > 1);
  if (similar === undefined) return;
  const [first, second] = similar;
  const row = rowOf(second);
  refuse({
    row,
    cell: row.cells.indexOf(second),
    found: `"${second}", and "${first}" in line ${rowOf(first).line}`,
    expected: 'one spelling, unless these are two names',
    ...EXACT_NAMES,
  });
}

/** The label of a row or column that a spreadsheet has computed from the others. */
export function isSummary(name: string): boolean {
  return /^((grand |sub)?total(s|e)?|sum(me|a)?|gesamt(ergebnis)?|average|avg|mean|median):?$/i.test(name);
}

/** The words of a column's name, without brackets: `startTime (s)` has `start` and `time`. */
export function wordsOf(name: string): readonly string[] {
  const spaced = name.replace(/^([^([]*)(?:\(.*\)|\[.*\])/, '$1').replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2');
  return spaced.toLowerCase().match(/\p{L}+|\d+/gu) ?? [];
}
