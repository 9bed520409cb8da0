/** The module `events`: what Node has added since the npm package. */
import { queueMicrotask } from '../event-loop.ts';
import { withRefusals } from '../refusals.ts';
import { type AbortSignal, EventTarget, listListeners, UNSTOPPABLE } from '../web/events.ts';
import { type Abortable, createAbortError, waitAbortably } from './abortable.ts';
import { EventEmitter, requireListenerLimit } from './emitter.ts';
import { createTypeError, requireInteger, requireSignal, requireType } from './errors.ts';

type Source = EventEmitter | EventTarget;

/** Emitters of packages count too. @throws if it is no event target either. */
function isEmitter(source: Source): source is EventEmitter {
  if (typeof (source as EventEmitter)?.on === 'function') return true;
  if (typeof (source as EventTarget)?.addEventListener === 'function') return false;
  throw createTypeError('emitter', 'an EventEmitter or an EventTarget', source);
}

/** @returns what removes the listener. */
function listen(source: Source, name: string, listener: (...args: unknown[]) => void): () => void {
  if (!isEmitter(source)) {
    source.addEventListener(name, listener);
    return () => source.removeEventListener(name, listener);
  }
  source.on(name, listener);
  return () => source.removeListener(name, listener);
}

function once(source: Source, name: string, options: Abortable = {}): Promise<unknown[]> {
  return waitAbortably(options, (resolve, reject) => {
    const removers = [listen(source, name, (...args) => resolve(args))];
    if (name !== 'error' && isEmitter(source)) removers.push(listen(source, 'error', reject));
    return () => removeAll(removers);
  });
}

function removeAll(removers: readonly (() => void)[]): void {
  for (const remove of removers) remove();
}

interface IterationOptions extends Abortable {
  /** The events that end the iteration. */
  readonly close?: readonly string[];
  /** The source is paused when more events than this wait. */
  readonly highWaterMark?: number;
  /** It is resumed when fewer than this wait. */
  readonly lowWaterMark?: number;
}

/** The arguments of each event from now on. */
export function on(source: Source, name: string, options: IterationOptions = {}) {
  const { signal, close = [], highWaterMark = Number.MAX_SAFE_INTEGER, lowWaterMark = 1 } = options;
  requireInteger('highWaterMark', highWaterMark, 1);
  requireInteger('lowWaterMark', lowWaterMark, 1);
  requireSignal(signal);
  if (signal?.aborted) throw createAbortError(signal);
  const queue: unknown[][] = [];
  let ending: { readonly error?: unknown } | null = null;
  let isPaused = false;
  const throttle = () => {
    if (isPaused ? queue.length >= lowWaterMark : queue.length <= highWaterMark) return;
    isPaused = !isPaused;
    (source as NodeJS.ReadableStream)[isPaused ? 'pause' : 'resume']();
  };
  let wake = () => {};
  const finish = (how: typeof ending) => {
    ending ??= how;
    removeAll(removers);
    wake();
  };
  const removers = [
    listen(source, name, (...args) => {
      queue.push(args);
      throttle();
      wake();
    }),
    ...close.map((event) => listen(source, event, () => finish({}))),
    ...(name === 'error' || !isEmitter(source) ? [] : [listen(source, 'error', (error) => finish({ error }))]),
    ...(signal ? [listen(signal, 'abort', () => finish({ error: createAbortError(signal) }))] : []),
  ];
  async function* iterate() {
    while (queue.length > 0 || ending === null) {
      const args = queue.shift();
      throttle();
      if (args !== undefined) yield args;
      else await new Promise<void>((resolve) => (wake = resolve));
    }
    if ('error' in ending) throw ending.error;
  }
  return withCleanup(iterate(), () => finish({}));
}

/** A `finally` in a generator does not run if it has not started, or while it waits. */
function withCleanup<T>(generator: AsyncGenerator<T>, cleanup: () => void): AsyncGenerator<T> {
  for (const name of ['return', 'throw'] as const) {
    const method = generator[name];
    generator[name] = (value) => {
      cleanup();
      return method.call(generator, value);
    };
  }
  return generator;
}

export function addAbortListener(signal: AbortSignal, listener: () => void): object {
  requireSignal(signal ?? null);
  requireType('listener', listener, 'function');
  if (signal.aborted) queueMicrotask(listener);
  else signal.addEventListener('abort', listener, { once: true, [UNSTOPPABLE]: true });
  return { [Symbol.dispose]: () => signal.removeEventListener('abort', listener) };
}

/** An event target never warns, so its limit is only stored. */
const limits = new WeakMap<EventTarget, number>();

function setMaxListeners(count = EventEmitter.defaultMaxListeners, ...sources: Source[]): void {
  requireListenerLimit(count);
  if (sources.length === 0) EventEmitter.defaultMaxListeners = count;
  for (const source of sources) {
    if (source instanceof EventTarget || !isEmitter(source)) limits.set(source, count);
    else source.setMaxListeners(count);
  }
}

export function createEvents(): object {
  const functions = {
    once,
    on,
    addAbortListener,
    setMaxListeners,
    getMaxListeners: (source: Source) =>
      isEmitter(source) ? source.getMaxListeners() : (limits.get(source) ?? EventEmitter.defaultMaxListeners),
    getEventListeners: (source: Source, name: string) =>
      isEmitter(source) ? source.listeners(name) : listListeners(source, name),
  };
  return withRefusals('events', Object.assign(EventEmitter, functions));
}
