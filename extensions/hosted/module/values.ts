/**
 * The values of a module as JSON. Bytes become `{ "$bytes": "hex digits" }`. What JSON would lose
 * in silence, such as the entries of a Map, is refused. This file runs inside the realm.
 */

/** @throws TypeError if a part of it cannot be copied. */
export function encode(value: unknown): string {
  return JSON.stringify(value, replace);
}

export function decode(text: string): unknown {
  return JSON.parse(text, text.includes('"$bytes"') ? revive : undefined);
}

function replace(this: Record<string, unknown>, key: string, converted: unknown): unknown {
  // A Buffer has a `toJSON`, which has already converted it.
  const value = this[key];
  if (value instanceof Uint8Array) return { $bytes: value.toHex() };
  const found = describeUnsupported(converted);
  if (found === null) return converted;
  throw new TypeError(`found ${found} in "${key}", expected JSON values or a Uint8Array`);
}

function describeUnsupported(value: unknown): string | null {
  if (typeof value === 'number') return Number.isFinite(value) ? null : String(value);
  if (typeof value === 'bigint' || typeof value === 'function') return `a ${typeof value}`;
  if (typeof value !== 'object' || value === null) return null;
  // Map, Set, Promise, ArrayBuffer and the other typed arrays have such a tag.
  return Symbol.toStringTag in value ? `an instance of ${value[Symbol.toStringTag]}` : null;
}

function revive(_key: string, value: unknown): unknown {
  const hex = (value as { $bytes?: unknown } | null)?.$bytes;
  return typeof hex === 'string' ? Uint8Array.fromHex(hex) : value;
}
