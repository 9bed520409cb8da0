/** What Node's files of streams take from the rest of Node, made from the parts of a realm. */
import { borrowClass } from '../clone.ts';
import { type AnyFunction, real } from '../outside.ts';
import { makeRefusal } from '../refusals.ts';
import { AbortController, AbortSignal, UNSTOPPABLE } from '../web/events.ts';
import { createAbortError } from './abortable.ts';
import { Buffer } from './buffer.ts';
import { EventEmitter } from './emitter.ts';
import {
  createError,
  createRangeError,
  createTypeError,
  requireInteger,
  requireSignal,
  requireType,
} from './errors.ts';
import { addAbortListener } from './events.ts';

/** Node's names for the built-in functions, such as `MathFloor`, `ArrayPrototypePush` and `SymbolIterator`. */
export const primordials = new Proxy({}, { get: (_, name: string) => findPrimordial(name) });

function findPrimordial(name: string): unknown {
  if (name === 'AsyncIteratorPrototype')
    return Object.getPrototypeOf(Object.getPrototypeOf(async function* () {}).prototype);
  const [, global, isMethod, member] = /^(?:Safe)?(JSON|TypedArray|Uint8Array|.[a-z]*)(Prototype)?(.*)$/.exec(name)!;
  const owner = global === 'TypedArray' ? Object.getPrototypeOf(Uint8Array) : Reflect.get(globalThis, global);
  if (member === '') return isMethod ? owner.prototype : owner;
  const value = (isMethod ? owner.prototype : owner)[toKey(member)];
  if (isMethod) return Function.prototype.call.bind(value);
  return typeof value === 'function' ? value.bind(owner) : value;
}

/** `HasInstance` is `hasInstance`, and `SymbolHasInstance` is that symbol. */
function toKey(member: string): string | symbol {
  if (member.startsWith('Symbol')) return Reflect.get(Symbol, toKey(member.slice('Symbol'.length)));
  return member[0].toLowerCase() + member.slice(1);
}

/** These are Node's texts, because programs test for some of them. `%s` is the argument. */
const MESSAGES: Readonly<Record<string, readonly [ErrorConstructor, string]>> = {
  ERR_ILLEGAL_CONSTRUCTOR: [TypeError, 'Illegal constructor'],
  ERR_INVALID_ARG_VALUE: [TypeError, "The argument '%s' is invalid"],
  ERR_INVALID_RETURN_VALUE: [TypeError, 'Expected %s to be returned from the function'],
  ERR_METHOD_NOT_IMPLEMENTED: [Error, 'The %s method is not implemented'],
  ERR_MISSING_ARGS: [TypeError, 'The "%s" argument must be specified'],
  ERR_MULTIPLE_CALLBACK: [Error, 'Callback called multiple times'],
  ERR_STREAM_ALREADY_FINISHED: [Error, 'Cannot call %s after a stream was finished'],
  ERR_STREAM_CANNOT_PIPE: [Error, 'Cannot pipe, not readable'],
  ERR_STREAM_DESTROYED: [Error, 'Cannot call %s after a stream was destroyed'],
  ERR_STREAM_ITER_MISSING_FLAG: [TypeError, 'The stream/iter API requires the --experimental-stream-iter flag'],
  ERR_STREAM_NULL_VALUES: [TypeError, 'May not write null values to stream'],
  ERR_STREAM_PREMATURE_CLOSE: [Error, 'Premature close'],
  ERR_STREAM_PUSH_AFTER_EOF: [Error, 'stream.push() after EOF'],
  ERR_STREAM_UNABLE_TO_PIPE: [Error, 'Cannot pipe to a closed or destroyed stream'],
  ERR_STREAM_UNSHIFT_AFTER_END_EVENT: [Error, 'stream.unshift() after end event'],
  ERR_STREAM_WRITE_AFTER_END: [Error, 'write after end'],
  ERR_UNKNOWN_ENCODING: [TypeError, 'Unknown encoding: %s'],
};

function createCodedError(code: string, [name, expected, value]: unknown[]): Error {
  if (code === 'ERR_INVALID_ARG_TYPE') return createTypeError(String(name), [expected].flat().join(' or '), value);
  if (code === 'ERR_OUT_OF_RANGE') return createRangeError(String(name), String(expected), value);
  const [Class, message] = MESSAGES[code] ?? [Error, code];
  const error = createError(
    Class,
    code,
    message.replace('%s', () => String(name)),
  );
  const describe = () => `${error.name} [${code}]: ${error.message}`;
  return Object.defineProperty(error, 'toString', { value: describe, configurable: true, writable: true });
}

/** Node calls its errors with `new`, which an arrow function does not allow. */
function toConstructor<Args extends unknown[]>(create: (...args: Args) => Error): (...args: Args) => Error {
  return function construct(...args) {
    return create(...args);
  };
}

function aggregateTwoErrors(inner?: Error, outer?: Error & { code?: string; errors?: unknown }): unknown {
  if (!inner || !outer || inner === outer) return inner || outer;
  if (!Array.isArray(outer.errors))
    return Object.assign(new AggregateError([outer, inner], outer.message), { code: outer.code });
  outer.errors.push(inner);
  return outer;
}

const errors = {
  aggregateTwoErrors,
  AbortError: toConstructor((_?: string, options?: ErrorOptions) => createAbortError({ reason: options?.cause })),
  codes: new Proxy({}, { get: (_, code: string) => toConstructor((...args) => createCodedError(code, args)) }),
};

const validators = {
  validateAbortSignal: requireSignal,
  validateBoolean: (value: unknown, name: string) => requireType(name, value, 'boolean'),
  validateFunction: (value: unknown, name: string) => requireType(name, value, 'function'),
  validateInteger: (value: unknown, name: string, min = Number.MIN_SAFE_INTEGER) => requireInteger(name, value, min),
  validateObject(value: unknown, name: string) {
    if (Array.isArray(value)) throw createTypeError(name, 'of type object', value);
    requireType(name, value, 'object');
  },
};

function once(callback: AnyFunction): AnyFunction {
  let isCalled = false;
  return function (this: unknown, ...args) {
    if (isCalled) return undefined;
    isCalled = true;
    return callback.apply(this, args);
  };
}

/** @param file has all the keys as its exports; or it names, for each key, the file that exports only that. */
function defineLazily(
  load: (name: string) => unknown,
  target: object,
  file: string | Readonly<Record<string, string>>,
  keys: readonly string[],
  enumerable = true,
): void {
  for (const key of keys) {
    const get = () => (typeof file === 'string' ? Reflect.get(load(file) as object, key) : load(file[key]));
    const set = function (this: object, value: unknown) {
      Object.defineProperty(this, key, { value, enumerable, configurable: true, writable: true });
    };
    Object.defineProperty(target, key, { get, set, enumerable, configurable: true });
  }
}

/** For `newStreamReadableFromReadableStream`, which is behind `Readable.fromWeb`, and the other five. */
function refuseAdapter(name: string): unknown {
  const [, made, source] = /^new(?:Stream(\w+?)From|\w+FromStream(\w+)|)/.exec(name) ?? [];
  return makeRefusal(made === undefined ? `stream.${source ?? 'Duplex'}.toWeb` : `stream.${made}.fromWeb`);
}

/** By Node's name for each file. @param load gives one of Node's own files. */
export function createInternals(load: (name: string) => unknown): Readonly<Record<string, object>> {
  return {
    buffer: { Buffer },
    events: EventEmitter,
    string_decoder: { StringDecoder: borrowClass(real('string_decoder').StringDecoder) },
    'internal/abort_controller': { AbortController, AbortSignal },
    'internal/assert': (value: unknown) => real('assert').ok(value),
    'internal/async_context_frame': { current: () => undefined },
    'internal/async_hooks': { enabledHooksExist: () => false },
    'internal/blob': { isBlob: () => false },
    'internal/buffer': { FastBuffer: Reflect.get(Buffer, Symbol.species) },
    'internal/errors': errors,
    'internal/event_target': { kWeakHandler: Symbol('weak'), kResistStopPropagation: UNSTOPPABLE },
    'internal/events/abort_listener': { addAbortListener },
    'internal/options': { getOptionValue: () => false },
    'internal/util': {
      assignFunctionName: (_: unknown, named: AnyFunction) => named,
      defineLazyProperties: defineLazily.bind(null, load),
      kEmptyObject: Object.freeze(Object.create(null)),
      once,
      promisify: { custom: Symbol.for('nodejs.util.promisify.custom') },
    },
    'internal/util/debuglog': { debuglog: () => () => {} },
    'internal/util/types': {
      isArrayBufferView: ArrayBuffer.isView,
      isUint8Array: (value: unknown) => real('util').types.isUint8Array(value),
    },
    'internal/validators': validators,
    'internal/webstreams/adapters': new Proxy({}, { get: (_, name: string) => refuseAdapter(name) }),
  };
}
