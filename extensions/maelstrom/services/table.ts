/** An immutable map of strings as plain data. A write copies one bucket, and not all entries. */
import { hashText } from '../../../sim/base/hash.ts';

export type Table<Value> = Readonly<Record<number, Readonly<Record<string, Value>>>>;

const BUCKETS = 64;

const bucketOf = (key: string) => (hashText(key) >>> 0) % BUCKETS;

/** @param key a JSON text, so it is never the name of a built-in property. */
export function lookUp<Value>(table: Table<Value>, key: string): Value | undefined {
  return table[bucketOf(key)]?.[key];
}

export function withEntry<Value>(table: Table<Value>, key: string, value: Value): Table<Value> {
  const bucket = bucketOf(key);
  return { ...table, [bucket]: { ...table[bucket], [key]: value } };
}
