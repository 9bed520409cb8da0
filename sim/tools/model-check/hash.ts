/** Hashes that are built from the hashes of parts, so that a new state costs only its new parts. */

import { memoize } from '../../base/collections.ts';
import { FieldCarrier } from '../../base/field-carrier.ts';
import { hasPlainPrototype } from '../../engine/processes/freeze.ts';

/** Tags, so that values of different types have different hashes. */
const [END_OF_TEXT, NULL, UNDEFINED, INTEGER, STRING, OTHER, LIST, RECORD, END] = [-1, -2, -3, -4, -5, -6, -7, -8, -9];

/** 64 bits in two lanes. Parts are added in order. */
export class Hash {
  private high = 0x243f6a88;
  private low = 0x2f0b4ac7;

  add({ high, low }: Hash): this {
    return this.mix(high, low);
  }

  /** @param value has at most 32 bits. */
  addInteger(value: number): this {
    return this.mix(value, value);
  }

  addText(text: string): this {
    for (let i = 0; i < text.length; i++) this.addInteger(text.charCodeAt(i));
    return this.addInteger(END_OF_TEXT);
  }

  /** Any value of a protocol or a judge. Objects are equal if their contents are. */
  addValue(value: unknown): this {
    if (value === null || value === undefined) return this.addInteger(value === null ? NULL : UNDEFINED);
    if (typeof value === 'object') return this.add(hashContents(value).hash);
    if (typeof value === 'number' && (value | 0) === value) return this.addInteger(INTEGER).addInteger(value);
    return this.addInteger(typeof value === 'string' ? STRING : OTHER).addText(String(value));
  }

  /** Adds the sum of their hashes, which does not depend on the order. */
  addUnordered<T>(values: readonly T[], hashOf: (value: T) => Hash): this {
    let high = values.length;
    let low = 0;
    for (const value of values) {
      const hash = hashOf(value);
      high = (high + hash.high) | 0;
      low = (low + hash.low) | 0;
    }
    return this.mix(high, low);
  }

  /** Spreads the last part over all bits, as a sum of hashes needs it. */
  finish(): this {
    return this.addInteger(0).addInteger(0);
  }

  /** 53 of the bits. */
  toNumber(): number {
    return (this.high >>> 0) * 0x20_0000 + (this.low >>> 11);
  }

  /** For given arguments, this is a permutation of the 64 bits: nothing that was added is lost. */
  private mix(high: number, low: number): this {
    const product = Math.imul(this.high ^ high, 0x9e3779b1);
    const first = product ^ (product >>> 15);
    const second = (Math.imul(this.low ^ low, 0x85ebca6b) + first) | 0;
    this.low = second ^ (second >>> 13);
    this.high = (first + Math.imul(this.low, 0xc2b2ae35)) | 0;
    return this;
  }
}

/** The hash of all parts of a value, in their order: a judge can read the order of a Map or a Set. */
export class Contents {
  readonly hash = new Hash();
  /** A part whose data cannot be read, such as `a function`; null if there is none. */
  opaquePart: string | null = null;

  constructor(value: unknown) {
    try {
      this.add(value);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.hash = new Hash();
      this.opaquePart = 'a cycle';
    }
    this.hash.finish();
  }

  private add(value: unknown): void {
    if (typeof value === 'function') this.opaquePart ??= 'a function';
    if (typeof value !== 'object' || value === null) this.hash.addValue(value);
    else if (Array.isArray(value)) this.addList(value);
    else if (hasPlainPrototype(value)) this.addRecord(value);
    else this.addInstance(value);
  }

  private addList(items: readonly unknown[]): void {
    this.hash.addInteger(LIST).addInteger(items.length);
    for (let i = 0; i < items.length; i++) this.add(items[i]);
  }

  private addRecord(record: object): void {
    this.hash.addInteger(RECORD);
    for (const key in record) {
      const field: unknown = record[key as keyof object];
      if (field === undefined) continue;
      this.hash.addText(key);
      this.add(field);
    }
    this.hash.addInteger(END);
  }

  private addInstance(value: object): void {
    const { name } = value.constructor ?? Object;
    this.hash.addText(name);
    if ('toJSON' in value && typeof value.toJSON === 'function') {
      this.add(value.toJSON());
      return;
    }
    this.addRecord(value);
    if (value instanceof Map || value instanceof Set) this.addList([...value]);
    else if (Object.keys(value).length === 0 || hasPrivateFields(value.constructor ?? Object))
      this.opaquePart ??= `private data in an instance of ${name}`;
  }
}

export const hashContents = memoize((value: object) => new Contents(value));

/** Only the source of a class shows its private fields. */
const hasPrivateFields: (type: object) => boolean = memoize(
  (type: object) =>
    typeof type === 'function' && (`${type}`.includes('this.#') || hasPrivateFields(Object.getPrototypeOf(type))),
);

class Hashed extends FieldCarrier {
  readonly #hash = new Hash();

  static read<T extends object>(value: T, fill: (value: T, hash: Hash) => void): Hash {
    if (#hash in value) return value.#hash;
    const hash = Object.isExtensible(value) ? new Hashed(value).#hash : new Hash();
    fill(value, hash);
    return hash.finish();
  }
}

/**
 * A hash function for one of the model's own types. Nearly every move makes new objects of these
 * types, too many for a WeakMap, so each object keeps its hash in a private field.
 */
export function hashOnce<T extends object>(fill: (value: T, hash: Hash) => void): (value: T) => Hash {
  return (value) => Hashed.read(value, fill);
}
