import { distance } from 'fastest-levenshtein';
import { findLargest } from '../../base/collections.ts';

/** The known name that is most similar to a mistyped one, or null. Ignores case and separators. */
export function nearest(found: string, known: readonly string[]): string | null {
  const distanceTo = (name: string) => distance(normalizeName(found), normalizeName(name));
  const best = findLargest(known, (name) => -distanceTo(name));
  if (best === undefined) return null;
  const length = Math.max(found.length, best.length);
  const tolerated = length <= 3 ? 1 : Math.ceil(length * 0.4);
  return distanceTo(best) <= tolerated ? best : null;
}

/** The nearest name of a process: `n7` for `n99`, if the last one is n7, and `superpeer-1` for `sp1`. */
export function nearestName(found: string, names: readonly string[]): string | null {
  const byStem = Map.groupBy(names, withoutNumbers);
  const own = withoutNumbers(found);
  // A name with a number means one process, and one without it may mean a whole role.
  const stems = [...byStem].filter(([stem, [name]]) => (stem === name) === (own === found)).map(([stem]) => stem);
  // An address, a range or a quantity such as `50s` abbreviates no name.
  const isNumeric = /^[\d-]/.test(found);
  const isKnown = stems.includes(own);
  if (isNumeric && !isKnown) return null;
  const stem = isKnown ? own : nearestStem(own, stems);
  if (stem === null) return null;
  const away = (name: string) => Math.abs(lastNumber(name) - lastNumber(found));
  return byStem.get(stem)?.reduce((a, b) => (away(b) < away(a) ? b : a)) ?? null;
}

function nearestStem(found: string, stems: readonly string[]): string | null {
  const related = stems.filter((stem) => isAbbreviation(found, stem) || isAbbreviation(stem, found));
  return nearest(found, stems) ?? (related.length === 1 ? related[0] : null);
}

/** Whether it has the first letter of the name, and some of the others in their order. */
function isAbbreviation(short: string, name: string): boolean {
  const [letters, all] = [short, name].map(normalizeName);
  const matched = [...all].reduce((count, letter) => (letter === letters[count] ? count + 1 : count), 0);
  return letters[0] === all[0] && matched === letters.length;
}

export function withoutNumbers(name: string): string {
  return name.replace(/\d+/g, '');
}

function lastNumber(name: string): number {
  return Number(/\d+(?=\D*$)/.exec(name) ?? 0);
}

/** Up to three of the most similar names, the nearest first. */
export function nearestFew(found: string, known: readonly string[], max = 3): readonly string[] {
  const first = max === 0 ? null : nearest(found, known);
  const others = known.filter((name) => name !== first);
  return first === null ? [] : [first, ...nearestFew(found, others, max - 1)];
}

export function normalizeName(name: string): string {
  return name.toLowerCase().replace(/[-_ ]/g, '');
}
