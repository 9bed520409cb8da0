/** Sums and shares for metrics. */

export function sum<T>(items: readonly T[], size: (item: T) => number): number {
  return items.reduce((total, item) => total + size(item), 0);
}

/** NaN if there is nothing to divide by: the metric then has no value. */
export function ratio(part: number, whole: number): number {
  return whole === 0 ? Number.NaN : part / whole;
}

export function mean(values: readonly number[]): number {
  const total = sum(values, (value) => value);
  return ratio(total, values.length);
}

export function maximum(values: readonly number[]): number {
  return values.length === 0 ? Number.NaN : values.reduce((a, b) => Math.max(a, b));
}

/** How many messages of these kinds were sent. */
export function countSent(kinds: readonly string[], sentByKind: Readonly<Record<string, number>>): number {
  return sum(kinds, (kind) => sentByKind[kind] ?? 0);
}
