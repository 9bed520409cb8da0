/**
 * `EventEmitter` from the npm package `events`, so that each realm has a class of its own, which it
 * may change. This file adds what Node's class has gained since: `errorMonitor`,
 * `captureRejections`, and errors with codes.
 */
import { type AnyFunction, real } from '../outside.ts';
import { createError, createRangeError, requireType } from './errors.ts';

const Base: AnyFunction = require('events/events.js');

/** No class, because old packages call it without `new`. */
export const EventEmitter = function (this: Emitter, options?: { captureRejections?: boolean }) {
  Base.call(this);
  const captures = options?.captureRejections || EventEmitter.captureRejections;
  requireType('captureRejections', captures, 'boolean');
  if (captures) this[CAPTURES] = true;
} as unknown as typeof import('node:events').EventEmitter;

export type EventEmitter = import('node:events').EventEmitter;

type Name = string | symbol;

const errorMonitor = Symbol('events.errorMonitor');
const captureRejectionSymbol = Symbol.for('nodejs.rejection');
const CAPTURES = Symbol('captures rejections');

type Emitter = EventEmitter & { [CAPTURES]?: boolean; [captureRejectionSymbol]?: AnyFunction };

const prototype: Record<string, AnyFunction> = Base.prototype;
const { emit, listenerCount, setMaxListeners } = prototype;

export function requireListenerLimit(count: number): void {
  requireType('n', count, 'number');
  if (!(count >= 0)) throw createRangeError('n', 'at least 0', count);
}

function emitCapturing(emitter: Emitter, name: Name, args: unknown[]): boolean {
  const listeners = emitter.rawListeners(name) as AnyFunction[];
  for (const listener of listeners) {
    const result = listener.apply(emitter, args) as Partial<Promise<unknown>> | undefined;
    // The global `process` is the realm's. An import of the event loop would be a cycle.
    if (typeof result?.then === 'function')
      result.then(undefined, (error) => process.nextTick(reportCaptured, emitter, error, name, args));
  }
  return listeners.length > 0;
}

function reportCaptured(emitter: Emitter, error: unknown, name: Name, args: unknown[]): void {
  const handler = emitter[captureRejectionSymbol];
  if (handler !== undefined) return void handler.call(emitter, error, name, ...args);
  // Else a listener of `error` that rejects would be called for ever.
  emitter[CAPTURES] = false;
  try {
    emitter.emit('error', error);
  } finally {
    emitter[CAPTURES] = true;
  }
}

function monitorError(emitter: Emitter, args: unknown[]): void {
  emit.call(emitter, errorMonitor, ...args);
  if (listenerCount.call(emitter, 'error') !== 0) return;
  const [context] = args;
  if (context instanceof Error) throw context;
  throw createError(Error, 'ERR_UNHANDLED_ERROR', `Unhandled error. (${real('util').inspect(context)})`, { context });
}

for (const name of ['addListener', 'prependListener', 'once', 'prependOnceListener', 'removeListener']) {
  const method = prototype[name];
  prototype[name] = function (this: Emitter, event, listener) {
    requireType('listener', listener, 'function');
    return method.call(this, event, listener);
  };
}

Object.assign(prototype, {
  constructor: EventEmitter,
  on: prototype.addListener,
  off: prototype.removeListener,
  emit(this: Emitter, name: Name, ...args: unknown[]) {
    if (name === 'error') monitorError(this, args);
    return this[CAPTURES] ? emitCapturing(this, name, args) : emit.call(this, name, ...args);
  },
  listenerCount(this: Emitter, name: Name, listener?: unknown) {
    return listener ? this.listeners(name).filter((each) => each === listener).length : listenerCount.call(this, name);
  },
  setMaxListeners(this: Emitter, count: number) {
    requireListenerLimit(count);
    return setMaxListeners.call(this, count);
  },
});

const defaultLimit = Object.getOwnPropertyDescriptor(Base, 'defaultMaxListeners')!;
Object.defineProperty(EventEmitter, 'defaultMaxListeners', {
  ...defaultLimit,
  set(count: number) {
    requireListenerLimit(count);
    defaultLimit.set!(count);
  },
});
Object.defineProperty(EventEmitter, 'name', { value: 'EventEmitter' });
const statics = { prototype, EventEmitter, errorMonitor, captureRejectionSymbol, captureRejections: false };
Object.assign(EventEmitter, Base, statics);
