/** One value that differs between two plain values. */
export interface Difference {
  /** `store.n3.version`; '' for the value itself. */
  readonly path: string;
  /** Undefined if this side has no such value. */
  readonly left: unknown;
  readonly right: unknown;
}

/** Up to `most` differences, in the order of the left value. */
export function findDifferences(left: unknown, right: unknown, max = 100, path = ''): readonly Difference[] {
  if (Object.is(left, right)) return [];
  if (!isBranch(left) || !isBranch(right) || Array.isArray(left) !== Array.isArray(right))
    return [{ path, left, right }];
  if (isCollection(left) && isCollection(right)) return findDifferences([...left], [...right], max, path);
  // A Date has no keys either.
  if (typeof left.toJSON === 'function' && typeof right.toJSON === 'function')
    return findDifferences(left.toJSON(), right.toJSON(), max, path);
  const found: Difference[] = [];
  for (const key of new Set([...Object.keys(left), ...Object.keys(right)])) {
    if (found.length >= max) break;
    const below = path === '' ? key : `${path}.${key}`;
    found.push(...findDifferences(left[key], right[key], max - found.length, below));
  }
  return found;
}

/** The contract forbids these in a state, but only a strict run checks that. They have no keys. */
function isCollection(value: unknown): value is Iterable<unknown> {
  return value instanceof Set || value instanceof Map;
}

function isBranch(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
