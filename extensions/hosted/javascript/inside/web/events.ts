/**
 * `EventTarget` and `AbortController`. Those of the real Node would read its clock, and report an
 * error of a listener to Peerscope. Where Node departs from the DOM standard, these follow Node.
 */
import { performance } from '../clock.ts';
import { nextTick, setTimeout } from '../event-loop.ts';
import { createError, createTypeError, requireInteger, requireSignal, requireType } from '../node/errors.ts';
import { DOMException } from './exception.ts';

interface EventOptions {
  readonly bubbles?: boolean;
  readonly cancelable?: boolean;
  readonly composed?: boolean;
  readonly detail?: unknown;
}

const PHASES = { NONE: 0, CAPTURING_PHASE: 1, AT_TARGET: 2, BUBBLING_PHASE: 3 };

/** The read-only properties of an event. */
const createFields = (type: string, timeStamp: number, options?: EventOptions) => ({
  type,
  timeStamp,
  bubbles: Boolean(options?.bubbles),
  cancelable: Boolean(options?.cancelable),
  composed: Boolean(options?.composed),
  isTrusted: false,
  defaultPrevented: false,
  returnValue: true,
  cancelBubble: false,
  eventPhase: PHASES.NONE,
  target: null as EventTarget | null,
  srcElement: null as EventTarget | null,
  currentTarget: null as EventTarget | null,
});

let getFields: (event: Event) => ReturnType<typeof createFields>;
const stopped = new WeakSet<Event>();

export class Event {
  declare readonly type: string;
  readonly #fields: ReturnType<typeof createFields>;

  static {
    getFields = (event) => event.#fields;
    Object.assign(Event, PHASES);
    for (const name of Object.keys(createFields('', 0))) {
      const get = function (this: Event) {
        return this.#fields[name as 'type'];
      };
      Object.defineProperty(Event.prototype, name, { get, enumerable: true, configurable: true });
    }
    Object.defineProperty(Event.prototype, 'cancelBubble', {
      set(value) {
        if (value) this.stopPropagation();
      },
    });
  }

  constructor(...args: [type?: string, options?: EventOptions]) {
    if (args.length === 0) throw createError(TypeError, 'ERR_MISSING_ARGS', 'an event needs a type');
    requireType('options', args[1] ?? {}, 'object');
    this.#fields = createFields(`${args[0]}`, performance.now(), args[1]);
  }

  initEvent(type: string, bubbles = false, cancelable = false): void {
    if (this.#fields.currentTarget !== null) return;
    Object.assign(this.#fields, { type: `${type}`, bubbles: Boolean(bubbles), cancelable: Boolean(cancelable) });
  }

  preventDefault(): void {
    if (this.#fields.cancelable) Object.assign(this.#fields, { defaultPrevented: true, returnValue: false });
  }

  stopPropagation(): void {
    this.#fields.cancelBubble = true;
  }

  stopImmediatePropagation(): void {
    this.stopPropagation();
    stopped.add(this);
  }

  composedPath(): EventTarget[] {
    return this.#fields.currentTarget === null ? [] : [this.#fields.currentTarget];
  }
}

export class CustomEvent extends Event {
  readonly #detail: unknown;

  constructor(...args: ConstructorParameters<typeof Event>) {
    super(...args);
    this.#detail = args[1]?.detail ?? null;
  }

  get detail(): unknown {
    return this.#detail;
  }
}

type Listener = ((event: Event) => unknown) | { handleEvent?(event: Event): unknown };

/** An option of a listener: `stopImmediatePropagation` does not keep it from being called. */
export const UNSTOPPABLE = Symbol('unstoppable');

interface ListenerOptions {
  readonly capture?: boolean;
  readonly once?: boolean;
  readonly signal?: AbortSignal;
  readonly [UNSTOPPABLE]?: boolean;
}

interface Registration {
  readonly listener: Listener;
  /** There is no phase of capture, but the flag is part of a registration's identity. */
  readonly capture: boolean;
  readonly once: boolean;
  readonly isUnstoppable: boolean;
}

export let listListeners: (target: EventTarget, type: string) => Listener[];

export class EventTarget {
  /** By the type of event. */
  readonly #registrations = new Map<string, Set<Registration>>();

  static {
    listListeners = (target, type) => Array.from(target.#registrations.get(type) ?? [], ({ listener }) => listener);
  }

  addEventListener(type: string, listener?: Listener | null, options?: boolean | ListenerOptions): void {
    const given: ListenerOptions = typeof options === 'boolean' ? { capture: options } : (options ?? {});
    const { signal, once = false, [UNSTOPPABLE]: isUnstoppable = false } = given;
    const capture = Boolean(given.capture);
    requireSignal(signal);
    if (listener === null || listener === undefined) return;
    if (Object(listener) !== listener) throw createTypeError('listener', 'a function or an object', listener);
    if (signal?.aborted || this.#find(type, listener, capture)) return;
    const registrations = this.#registrations.get(String(type)) ?? new Set();
    this.#registrations.set(String(type), registrations.add({ listener, capture, once, isUnstoppable }));
    const remove = () => this.removeEventListener(type, listener, { capture });
    signal?.addEventListener('abort', remove, { once: true, [UNSTOPPABLE]: true });
  }

  removeEventListener(type: string, listener: Listener, options?: boolean | ListenerOptions): void {
    const found = this.#find(type, listener, Boolean(typeof options === 'object' ? options?.capture : options));
    if (found) this.#registrations.get(String(type))?.delete(found);
  }

  dispatchEvent(event: Event): boolean {
    if (!(event instanceof Event)) throw createTypeError('event', 'an Event', event);
    const fields = getFields(event);
    if (fields.currentTarget !== null)
      throw createError(Error, 'ERR_EVENT_RECURSION', `the event "${event.type}" is in the middle of a dispatch`);
    fields.target = fields.srcElement = fields.currentTarget = this;
    fields.eventPhase = PHASES.AT_TARGET;
    this.#callListeners(event);
    fields.currentTarget = null;
    fields.eventPhase = PHASES.NONE;
    return !fields.defaultPrevented;
  }

  #find(type: string, listener: Listener, capture: boolean): Registration | undefined {
    for (const each of this.#registrations.get(String(type)) ?? [])
      if (each.listener === listener && each.capture === capture) return each;
    return undefined;
  }

  /** A listener that is added during the dispatch is called too, unless the last listener added it. */
  #callListeners(event: Event): void {
    const registrations = this.#registrations.get(event.type);
    if (registrations === undefined) return;
    const iterator = registrations.values();
    for (let next = iterator.next().value; next !== undefined;) {
      const current = next;
      next = iterator.next().value;
      if (!registrations.has(current) || (stopped.has(event) && !current.isUnstoppable)) continue;
      if (current.once) registrations.delete(current);
      callListener(current.listener, this, event);
    }
  }
}

/** An error or a rejection of a listener is an uncaught error, after the dispatch. */
function callListener(listener: Listener, target: EventTarget, event: Event): void {
  try {
    const result = typeof listener === 'function' ? listener.call(target, event) : listener.handleEvent?.(event);
    if (result instanceof Promise) result.then(undefined, throwLater);
  } catch (error) {
    throwLater(error);
  }
}

function throwLater(error: unknown): void {
  nextTick(() => {
    throw error;
  });
}

/** The program cannot construct a signal, because it does not have this. */
const PERMIT = Symbol('permit');

let abort: (signal: AbortSignal, reason?: unknown) => void;

export class AbortSignal extends EventTarget {
  /** Undefined until it is aborted. */
  #reason: unknown;
  /** Undefined until it is first set, which gives it its position among the listeners. */
  #onabort: unknown;
  /** Of a result of `any`: the signals that abort it. None of them is such a result. */
  #sources: ReadonlySet<AbortSignal> | undefined;
  /** The results of `any` that have this signal as a source, and are not yet aborted. */
  readonly #dependents = new Set<AbortSignal>();

  static {
    abort = (signal, reason = new DOMException('This operation was aborted', 'AbortError')) => {
      if (signal.aborted) return;
      const signals = [signal, ...signal.#dependents];
      for (const each of signals) {
        each.#reason = reason;
        for (const source of each.#sources ?? []) source.#dependents.delete(each);
      }
      for (const each of signals) {
        const event = new Event('abort');
        getFields(event).isTrusted = true;
        each.dispatchEvent(event);
      }
    };
  }

  constructor(permit: typeof PERMIT) {
    if (permit !== PERMIT) throw createError(TypeError, 'ERR_ILLEGAL_CONSTRUCTOR', 'use an AbortController');
    super();
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal(PERMIT);
    abort(signal, reason);
    return signal;
  }

  static timeout(ms: number): AbortSignal {
    requireInteger('delay', ms, 0, 0xffff_ffff);
    const signal = new AbortSignal(PERMIT);
    const expire = () => abort(signal, new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
    setTimeout(expire, ms).unref();
    return signal;
  }

  static any(signals: Iterable<AbortSignal>): AbortSignal {
    requireType('signals', signals, 'object');
    const given = [...signals];
    for (const each of given) requireSignal(each ?? null);
    const aborted = given.find((each) => each.aborted);
    if (aborted) return AbortSignal.abort(aborted.reason);
    const signal = new AbortSignal(PERMIT);
    const own = given.filter((each) => #reason in each);
    const polyfilled = given.filter((each) => !own.includes(each));
    signal.#sources = new Set(own.flatMap((each) => [...(each.#sources ?? [each])]));
    for (const source of signal.#sources) source.#dependents.add(signal);
    for (const source of polyfilled) source.addEventListener('abort', () => abort(signal, source.reason));
    return signal;
  }

  get aborted(): boolean {
    return this.#reason !== undefined;
  }

  get reason(): unknown {
    return this.#reason;
  }

  get onabort(): unknown {
    return this.#onabort ?? null;
  }

  set onabort(handler: unknown) {
    if (this.#onabort === undefined)
      this.addEventListener('abort', (event) => typeof this.#onabort === 'function' && this.#onabort(event));
    this.#onabort = handler ?? null;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }
}

export class AbortController {
  readonly #signal = new AbortSignal(PERMIT);

  get signal(): AbortSignal {
    return this.#signal;
  }

  abort(reason?: unknown): void {
    abort(this.#signal, reason);
  }
}

/** Each is a global. */
export const eventClasses = { DOMException, Event, CustomEvent, EventTarget, AbortSignal, AbortController };

for (const [value, Class] of Object.entries(eventClasses)) {
  // esbuild renames a class that refers to itself.
  Object.defineProperty(Class, 'name', { value });
  Object.defineProperty(Class.prototype, Symbol.toStringTag, { value, configurable: true });
}
