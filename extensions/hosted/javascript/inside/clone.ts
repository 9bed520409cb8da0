/**
 * Copies values into this realm: `structuredClone`, and the results of the real Node. A
 * `Uint8Array` or an error from outside would fail the program's `instanceof`.
 */
import { adoptError, copyError, withOwnErrors } from './foreign-errors.ts';
import { Buffer } from './node/buffer.ts';
import { createError } from './node/errors.ts';
import { type AnyFunction, outside, real } from './outside.ts';
import { DOMException } from './web/exception.ts';

const constructors = globalThis as unknown as Record<string, new (...args: unknown[]) => object>;

const { types } = real('util');

export function structuredClone<T>(...args: [value?: T, options?: { transfer?: Iterable<ArrayBuffer> }]): T {
  if (args.length === 0) throw createError(TypeError, 'ERR_MISSING_ARGS', 'structuredClone needs a value');
  const copy = clone(args[0], new Map()) as T;
  // Only the real one can detach a buffer.
  if (args[1]?.transfer) withOwnErrors(outside.web.structuredClone)(null, { transfer: [...args[1].transfer] });
  return copy;
}

function clone(value: unknown, copies: Map<unknown, unknown>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw refuseClone(String(value));
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  const deep = (part: unknown) => clone(part, copies);
  const copy = createCopy(value, deep);
  copies.set(value, copy);
  if (copy instanceof Map) for (const [key, part] of value as typeof copy) copy.set(deep(key), deep(part));
  else if (copy instanceof Set) for (const part of value as typeof copy) copy.add(deep(part));
  else if (copy instanceof Error && 'cause' in value)
    Object.defineProperty(copy, 'cause', { value: deep(value.cause), writable: true, configurable: true });
  else if (Array.isArray(copy) || copy.constructor === Object) {
    for (const [key, part] of Object.entries(value)) {
      // Assignment would take `__proto__` for the prototype.
      Object.defineProperty(copy, key, { value: deep(part), writable: true, enumerable: true, configurable: true });
    }
  }
  return copy;
}

/** A container is still empty, because its content may refer to it. */
function createCopy(value: object, deep: (part: unknown) => unknown): object {
  if (types.isProxy(value)) throw refuseClone('#<Object>');
  if (Array.isArray(value)) return new Array(value.length);
  if (Object.getPrototypeOf(value) === Object.prototype) return {};
  const kind = Object.prototype.toString.call(value).slice(8, -1);
  if (ArrayBuffer.isView(value)) {
    const length = (value as Uint8Array).length ?? value.byteLength;
    return new constructors[kind](deep(value.buffer), value.byteOffset, length);
  }
  if (types.isArrayBuffer(value)) return new Uint8Array(new Uint8Array(value)).buffer;
  if (types.isSharedArrayBuffer(value)) return value;
  if (types.isMap(value)) return new Map();
  if (types.isSet(value)) return new Set();
  if (types.isDate(value)) return new Date(value);
  if (types.isRegExp(value)) return new RegExp(value);
  if (types.isBoxedPrimitive(value)) return Object(deep(value.valueOf()));
  if (value instanceof DOMException) return new DOMException(value.message, value.name);
  if (types.isNativeError(value)) return Object.assign(copyError(value), { stack: value.stack });
  if (/^(Promise|WeakMap|WeakSet)$|Generator$| Iterator$/.test(kind)) throw refuseClone(`#<${kind}>`);
  return {};
}

const refuseClone = (what: string) => new DOMException(`${what} could not be cloned.`, 'DataCloneError');

/** For the prototype of each borrowed class, that of this realm. */
const prototypes = new Map<unknown, object>();

/** Makes a result of the real Node a value of this realm. */
function adopt(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || value instanceof Object) return value;
  if (real('buffer').Buffer.isBuffer(value)) return Buffer.from(value);
  if (Array.isArray(value)) return Array.from(value, adopt);
  const prototype = Object.getPrototypeOf(value);
  if (prototype === null || prototypes.has(prototype)) return adoptInPlace(value, prototypes.get(prototype) ?? null);
  if (Symbol.iterator in value && 'next' in value) return adoptEach(value as Iterable<unknown>);
  return Object.getPrototypeOf(prototype) === null
    ? adoptInPlace({ ...(value as object) }, Object.prototype)
    : structuredClone(value);
}

function adoptInPlace(value: object, prototype: object | null): object {
  for (const [key, part] of Object.entries(value)) Reflect.set(value, key, adopt(part));
  return Object.setPrototypeOf(value, prototype);
}

function* adoptEach(values: Iterable<unknown>): Iterable<unknown> {
  for (const value of values) yield adopt(value);
}

/** A pure function or method of the real Node, whose results and errors belong to this realm. */
export function borrow<Original>(original: Original, self?: object): Original {
  return function (this: unknown, ...args: unknown[]) {
    try {
      return adopt((original as AnyFunction).apply(self ?? this, args));
    } catch (error) {
      throw adoptError(error);
    }
  } as Original;
}

/** An instance of the result has the private fields of the real class, and a prototype of this realm. */
export function borrowClass<Class extends new (...args: never[]) => object>(Original: Class): Class {
  function Own(this: unknown, ...args: unknown[]) {
    try {
      return new.target ? Reflect.construct(Original, args, new.target) : Reflect.apply(Original, this, args);
    } catch (error) {
      throw adoptError(error);
    }
  }
  borrowMembers(Original, Own);
  borrowMembers(Original.prototype, Own.prototype);
  prototypes.set(Original.prototype, Own.prototype);
  return Own as unknown as Class;
}

function borrowMembers(source: object, target: object): void {
  for (const key of Reflect.ownKeys(source)) {
    if (key === 'prototype' || key === 'constructor') continue;
    const member = Object.getOwnPropertyDescriptor(source, key)!;
    for (const part of ['value', 'get', 'set'] as const)
      if (typeof member[part] === 'function') member[part] = borrow(member[part]);
    Object.defineProperty(target, key, member);
  }
}

/** The functions of a module whose names match. */
export function borrowAll(module: object, names: RegExp): Record<string, unknown> {
  const members = module as Record<string, unknown>;
  const borrowed = Object.keys(module).filter((name) => names.test(name) && typeof members[name] === 'function');
  return Object.fromEntries(borrowed.map((name) => [name, borrow(members[name], module)]));
}
