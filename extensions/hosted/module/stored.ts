/**
 * The content of `host.storage`. Disk faults and traces read it as a plain, immutable object.
 * To copy that object for each write would take quadratic time. So a large one is a proxy: it is only
 * a change to an earlier one, and gets its fields when somebody first looks at them.
 */
import { memoize } from '../../../sim/base/collections.ts';
import { exemptFromFreezing } from '../../../sim/engine/processes/freeze.ts';

export type Stored = Readonly<Record<string, unknown>>;

/** The value undefined deletes the key. */
type Write = readonly [key: string, value: unknown];

interface Change {
  readonly base: Stored;
  readonly write: Write;
  /** How many objects lie between this one and the last that has its fields. */
  readonly depth: number;
}

const MAX_COPIED_KEYS = 100;

const proxies = new WeakSet<Stored>();
/** The proxies that do not have their fields yet. */
const unfilled = new WeakMap<Stored, Change>();
/** Only the latest object of a node has an index. A write passes it on, and a rewind builds it again. */
const indexes = new WeakMap<Stored, Map<string, unknown>>();

export const isLazy = (stored: Stored): boolean => proxies.has(stored);

/** A proxy cannot be cloned or printed. */
export const toPlain = memoize(
  (stored: Stored): Stored =>
    isLazy(stored) ? Object.fromEntries(indexes.get(stored) ?? collectEntries(stored)) : stored,
);

/** It is valid until the next call of `withWrite`. */
export function getIndex(stored: Stored): Map<string, unknown> {
  const index = indexes.get(stored) ?? collectEntries(stored);
  indexes.set(stored, index);
  return index;
}

export function withWrite(base: Stored, write: Write): Stored {
  const index = applyWrites(getIndex(base), [write]);
  const depth = (unfilled.get(base)?.depth ?? 0) + 1;
  // An occasional copy releases the values that were overwritten.
  const isCopied = index.size <= MAX_COPIED_KEYS || depth > index.size;
  return passIndex(base, isCopied ? Object.fromEntries(index) : createLazily({ base, write, depth }));
}

function passIndex(from: Stored, to: Stored): Stored {
  indexes.set(to, getIndex(from));
  indexes.delete(from);
  return to;
}

function applyWrites(entries: Map<string, unknown>, writes: readonly Write[]): Map<string, unknown> {
  for (const [key, value] of writes) {
    if (value === undefined) entries.delete(key);
    else entries.set(key, value);
  }
  return entries;
}

function collectEntries(stored: Stored): Map<string, unknown> {
  const chain: Change[] = [];
  for (let each = unfilled.get(stored); each !== undefined; each = unfilled.get(each.base)) chain.push(each);
  const writes = chain.toReversed().map((each) => each.write);
  return applyWrites(new Map(Object.entries(chain.at(-1)?.base ?? stored)), writes);
}

function createLazily(change: Change): Stored {
  const fill = (fields: object) => {
    if (!unfilled.has(stored)) return fields;
    Object.defineProperties(fields, Object.getOwnPropertyDescriptors(Object.fromEntries(collectEntries(stored))));
    unfilled.delete(stored);
    return fields;
  };
  const stored: Stored = new Proxy(
    {},
    {
      get: (fields, key) => Reflect.get(fill(fields), key),
      has: (fields, key) => Reflect.has(fill(fields), key),
      ownKeys: (fields) => Reflect.ownKeys(fill(fields)),
      getOwnPropertyDescriptor: (fields, key) => Reflect.getOwnPropertyDescriptor(fill(fields), key),
      preventExtensions: (fields) => Reflect.preventExtensions(fill(fields)),
    },
  );
  // A strict run freezes all that is saved, which would fill in the fields.
  exemptFromFreezing(stored);
  proxies.add(stored);
  unfilled.set(stored, change);
  return stored;
}
