/** Sums and shares for metrics. */

export function sum<T>(items: readonly T[], size: (item: T) => number): number {
  let total = 0;
  for (const item of items) total += size(item);
  return total;
}

/** 0 if there is nothing to divide by. */
export function ratio(part: number, whole: number): number {
  return whole === 0 ? 0 : part / whole;
}

export function mean(values: readonly number[]): number {
  const total = sum(values, (value) => value);
  return ratio(total, values.length);
}

/** How many messages of these kinds were sent. */
export function countSent(kinds: readonly string[], sentByKind: Readonly<Record<string, number>>): number {
  return sum(kinds, (kind) => sentByKind[kind] ?? 0);
}
