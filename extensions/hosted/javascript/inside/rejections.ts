/**
 * Finds unhandled rejections within the step; Node itself would report them later, to Peerscope.
 * Hooks of V8 tell which promises settle and which are awaited, and `then` tells the other handlers.
 * A promise that settles without a handler gets a probe: a handler of ours.
 *
 * `for await` over an array, and `Array.fromAsync`, add handlers that no hook shows. They read the
 * promise's `constructor`, but so does a type check. Unlike a type check, they pass the rejection
 * on. So a promise whose `constructor` was read counts as handled if another one gets its reason.
 */
import { outside } from './outside.ts';

interface Rejection {
  readonly reason: unknown;
  readonly promise: Promise<unknown>;
}

const NativePromise = Promise;
const { then } = Promise.prototype;
const { resolve } = Promise;

/** What is known of a promise's handlers. `INSPECTED` means that its `constructor` was read. */
const [UNHANDLED, INSPECTED, HANDLED] = [0, 1, 2];
/** The result of a probe, which needs no probe itself. */
const PROBE = 3;

/** As a base class, it makes its subclass add private fields to an existing object. */
function Existing(object: object): object {
  return object;
}

/** A private field of the promise itself, which is much faster than a `WeakMap`. */
class Status extends (Existing as unknown as new (promise: object) => object) {
  #value = UNHANDLED;

  static get(promise: object): number {
    return #value in promise ? promise.#value : UNHANDLED;
  }

  static set(promise: object, value: number): void {
    (#value in promise ? promise : new Status(promise)).#value = value;
  }
}

/** Since the last probes. */
let settled: Promise<unknown>[] = [];
let rejections: Rejection[] = [];
/** False while `constructor` is read for another purpose than to add a handler. */
let isTracking = true;
let isInThen = false;

export function trackRejections(): void {
  Object.defineProperty(Promise.prototype, 'constructor', {
    get() {
      if (isTracking && Status.get(this) === UNHANDLED) Status.set(this, INSPECTED);
      return NativePromise;
    },
    // Subclasses in the style of ES5 assign their own.
    set(value) {
      Object.defineProperty(this, 'constructor', { value, writable: true, configurable: true });
    },
  });
  Object.assign(Promise.prototype, {
    // biome-ignore lint/suspicious/noThenProperty: it is that of promises, for their subclasses.
    then(this: Promise<unknown>, ...handlers: Parameters<typeof then>) {
      Status.set(this, HANDLED);
      isInThen = true;
      try {
        return then.apply(this, handlers);
      } finally {
        isInThen = false;
      }
    },
  });
  Object.assign(Promise, {
    resolve(value: unknown) {
      return withoutTracking(() => resolve.call(this, value));
    },
  });
}

function withoutTracking<T>(call: () => T): T {
  const before = isTracking;
  isTracking = false;
  try {
    return call();
  } finally {
    isTracking = before;
  }
}

/** The last promise that `await` has made, with its parent and the status that the parent had before. */
let lastAwait: { readonly promise: object; readonly parent: object; readonly status: number } | undefined;

/**
 * Outside of `then`, only `await` derives a promise: from the one that it handles. If its operand
 * is no native promise, it first wraps that in one, whose parent is the result of the async
 * function. That parent is not handled, which shows when the wrapper is awaited next.
 */
export function noteCreated(promise: Promise<unknown>, parent: Promise<unknown> | undefined): void {
  const isAwait = parent !== undefined && !isInThen;
  Status.set(promise, isAwait ? HANDLED : UNHANDLED);
  if (!isAwait) return;
  if (parent === lastAwait?.promise) Status.set(lastAwait.parent, lastAwait.status);
  lastAwait = { promise, parent, status: Status.get(parent) };
  Status.set(parent, HANDLED);
}

export function noteSettled(promise: Promise<unknown>): void {
  if (Status.get(promise) !== PROBE) settled.push(promise);
}

/** A probe changes no order: it is a job of its own, on which nothing else waits. */
export function probeSettled(): boolean {
  const needsAllReasons = rejections.length > 0 || settled.some((promise) => Status.get(promise) === INSPECTED);
  const probed = needsAllReasons ? settled : settled.filter((promise) => Status.get(promise) !== HANDLED);
  settled = [];
  for (const promise of probed) {
    const onRejected = (reason: unknown) => void rejections.push({ reason, promise });
    // To the hook, a probe must not look like an `await`.
    isInThen = true;
    Status.set(
      withoutTracking(() => then.call(promise, undefined, onRejected)),
      PROBE,
    );
    isInThen = false;
  }
  return probed.length > 0;
}

/** Call this when there are no more promise jobs. */
export function takeUnhandled(): readonly Rejection[] {
  if (settled.length > 0 && probeSettled()) outside.runMicrotasks();
  if (rejections.length === 0) return rejections;
  const found = rejections;
  rejections = [];
  const passedOn = new Set(
    found.filter(({ promise }) => Status.get(promise) !== INSPECTED).map(({ reason }) => reason),
  );
  return found.filter(({ promise, reason }) => {
    const status = Status.get(promise);
    // A promise that follows another one settles twice, and may have two probes.
    Status.set(promise, HANDLED);
    return status === UNHANDLED || (status === INSPECTED && !passedOn.has(reason));
  });
}
