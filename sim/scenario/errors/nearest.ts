import { distance } from 'fastest-levenshtein';

/** The known name that is most similar to a mistyped one, or null. Ignores case and separators. */
export function nearest(found: string, known: readonly string[]): string | null {
  let best: string | null = null;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const name of known) {
    const away = distance(normalizeName(found), normalizeName(name));
    if (away < bestDistance) {
      best = name;
      bestDistance = away;
    }
  }
  const length = Math.max(found.length, best?.length ?? 0);
  const tolerated = length <= 3 ? 1 : Math.ceil(length * 0.4);
  return bestDistance <= tolerated ? best : null;
}

/** The nearest name of a process: `n7` for `n99`, if the last one is n7. */
export function nearestName(found: string, names: readonly string[]): string | null {
  const alike = names.filter((name) => withoutNumbers(name) === withoutNumbers(found));
  const away = (name: string) => Math.abs(lastNumber(name) - lastNumber(found));
  if (alike.length > 0) return alike.reduce((a, b) => (away(b) < away(a) ? b : a));
  const isAddress = /^[\d-]+$/.test(found);
  return isAddress ? null : nearest(found, names);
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

function normalizeName(name: string): string {
  return name.toLowerCase().replace(/[-_ ]/g, '');
}
