/** Shorter lists and smaller numbers to try. */

/** The list without a half, a quarter, … one entry (delta debugging, Zeller and Hildebrandt). */
export function* sublists<T>(entries: readonly T[]): Generator<readonly T[]> {
  for (let size = entries.length >> 1; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let start = 0; start < entries.length; start += size) yield entries.toSpliced(start, size);
  }
  if (entries.length === 1) yield [];
}

/** Smaller numbers to try, the smallest first. */
export function smallerThan(value: number, min: number): readonly number[] {
  const candidates = new Set([min, min + 1, min + 2, Math.floor(value / 2), Math.floor(value * 0.75), value - 1]);
  return [...candidates].filter((candidate) => candidate >= min && candidate < value);
}

export function roundTo(us: number, unitUs: number): number {
  return Math.round(us / unitUs) * unitUs;
}
