import { isObject } from '../../base/collections.ts';

/** One value that differs between two plain values. */
export interface Difference {
  /** `store.n3.version`; '' for the value itself. */
  readonly path: string;
  /** Undefined if this side has no such value. */
  readonly left: unknown;
  readonly right: unknown;
}

type Branch = Readonly<Record<string, unknown>>;

/** Up to `max` differences, in the order of the left value. The values may refer to themselves. */
export function findDifferences(left: unknown, right: unknown, max = 100, path = ''): readonly Difference[] {
  return compare(left, right, max, path, new Map());
}

/** @param partners for a left object, the right ones that equal it, or with which it is being compared. */
function compare(
  left: unknown,
  right: unknown,
  max: number,
  path: string,
  partners: Map<object, Set<object>>,
): readonly Difference[] {
  if (Object.is(left, right)) return [];
  if (!isObject(left) || !isObject(right) || Array.isArray(left) !== Array.isArray(right))
    return [{ path, left, right }];
  const known = partners.get(left) ?? new Set();
  if (known.has(right)) return [];
  partners.set(left, known.add(right));
  const found = compareParts(left, right, max, path, partners);
  // The same two objects may also stand under another path, and differ there too.
  if (found.length > 0) known.delete(right);
  return found;
}

function compareParts(
  left: Branch,
  right: Branch,
  max: number,
  path: string,
  partners: Map<object, Set<object>>,
): readonly Difference[] {
  if (isCollection(left) && isCollection(right)) return compare([...left], [...right], max, path, partners);
  // A Date has no keys either.
  if (typeof left.toJSON === 'function' && typeof right.toJSON === 'function')
    return compare(left.toJSON(), right.toJSON(), max, path, partners);
  const found: Difference[] = [];
  for (const key of new Set([...Object.keys(left), ...Object.keys(right)])) {
    if (found.length >= max) break;
    const below = path === '' ? key : `${path}.${key}`;
    found.push(...compare(left[key], right[key], max - found.length, below, partners));
  }
  return found;
}

/** The contract forbids these in a state, but only a strict run checks that. They have no keys. */
function isCollection(value: unknown): value is Iterable<unknown> {
  return value instanceof Set || value instanceof Map;
}
