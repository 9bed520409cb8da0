/** The ready-made property that replicas agree. Its violation names a node and an item. */
import { formatFlowWithin } from '../base/flow-style.ts';
import { liveProcesses } from './helpers.ts';
import type { Property } from './property.ts';
import type { ProtocolTypes } from './protocol-types.ts';
import type { Violation } from './violation.ts';
import type { ProcessView } from './world.ts';

interface Replica {
  readonly address: number;
  readonly name: string;
  /** By the JSON of the item. The members of a set have no value. */
  readonly entries: ReadonlyMap<string, { readonly item: unknown; readonly value?: unknown }>;
}

/** The item of replicas that hold only one value. */
const WHOLE = Symbol('the whole value');

const MAX_CHARACTERS = 60;

/**
 * A property that holds if all live replicas have the same data. Its violation names a node and the
 * item that it lacks, or has another value for.
 *
 * ```ts
 * converged: convergence('All replicas have the same keys.', ({ state }) => state.keys)
 * ```
 * @param dataOf returns an array or a Set of items in any order, an object or a Map from items to
 * their values, or a single value. For a process that is no replica it returns undefined.
 */
export function convergence<P extends ProtocolTypes>(
  description: string,
  dataOf: (process: ProcessView<P>) => unknown,
): Property<P> {
  return {
    description,
    check(world) {
      const [first, ...others] = liveProcesses(world).flatMap((process): Replica[] => {
        const data = dataOf(process);
        return data === undefined ? [] : [{ address: process.address, name: process.name, entries: toEntries(data) }];
      });
      for (const other of others) {
        const violation = findMissing(other, first) ?? findMissing(first, other) ?? findConflict(other, first);
        if (violation !== null) return violation;
      }
      return null;
    },
  };
}

function toEntries(data: unknown): Replica['entries'] {
  if (typeof data !== 'object' || data === null) return new Map([['', { item: WHOLE, value: data }]]);
  if (Array.isArray(data) || data instanceof Set) return new Map([...data].map((item) => [toKey(item), { item }]));
  const pairs = data instanceof Map ? [...data] : Object.entries(data);
  return new Map(pairs.map(([item, value]) => [toKey(item), { item, value }]));
}

/** JSON in which the order of an object's keys does not matter. */
function toKey(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value) || value instanceof Set) return `[${[...value].map(toKey)}]`;
  const pairs = value instanceof Map ? [...value] : Object.entries(value);
  return `{${pairs.map(([key, each]) => `${toKey(key)}:${toKey(each)}`).sort()}}`;
}

function findMissing(replica: Replica, other: Replica): Violation | null {
  for (const [key, { item }] of other.entries) {
    if (replica.entries.has(key)) continue;
    const processes = [replica.address, other.address];
    if (item === WHOLE) return { message: `${replica.name} and ${other.name} disagree`, processes, kind: 'conflict' };
    return {
      message: `${replica.name} lacks ${format(item)}, which ${other.name} has`,
      processes,
      kind: 'missing',
      item,
    };
  }
  return null;
}

/** The values stand in brackets, so that `hunt` and `shrink` see the same failure with other values. */
function findConflict(replica: Replica, other: Replica): Violation | null {
  for (const [key, { item, value }] of replica.entries) {
    const otherValue = other.entries.get(key)?.value;
    if (value === otherValue || toKey(value) === toKey(otherValue)) continue;
    const subject = item === WHOLE ? '' : ` on ${format(item)}`;
    return {
      message: `${replica.name} and ${other.name} disagree${subject} (${format(value)} against ${format(otherValue)})`,
      processes: [replica.address, other.address],
      kind: 'conflict',
      ...(item !== WHOLE && { item }),
    };
  }
  return null;
}

const format = (value: unknown) => formatFlowWithin(value, MAX_CHARACTERS);
