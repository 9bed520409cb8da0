/**
 * Node's event loop, in virtual time. A step runs the timers that are due, then the input, then
 * the immediates. After each callback come the `nextTick` queue, the promise jobs, and the
 * unhandled rejections, as in Node.
 */

import { getNowUs } from './clock.ts';
import { hasEnded, reportRejection, reportUncaught } from './ending.ts';
import { countJob } from './guard.ts';
import { requireType } from './node/errors.ts';
import { type AnyFunction, outside } from './outside.ts';
import { takeUnhandled } from './rejections.ts';

/** A loop of `setImmediate` is a way to wait. After so many turns, a millisecond passes. */
const MAX_TURNS = 100;

/** The pending timers: by time, then in the order in which they were set. */
const timers: Timeout[] = [];
/** An interval is not in `timers` while its callback runs. */
let lastFired: Timeout | undefined;
let immediates: Immediate[] = [];
let ticks: (() => unknown)[] = [];
let mayHaveMicrotasks = false;
let turns = 0;
let lastId = 0;

/** Runs one callback, and all that must follow before the next one. */
export function runCallback(callback: () => unknown): void {
  runOrReport(callback);
  let unhandled: ReturnType<typeof takeUnhandled>;
  do {
    do {
      runTicks();
      runMicrotasks();
    } while (ticks.length > 0);
    unhandled = takeUnhandled();
    for (const { reason, promise } of unhandled) reportRejection(reason, promise);
  } while (unhandled.length > 0);
}

/** Each call costs microseconds, and there can be a job only if a promise was made or has settled. */
function runMicrotasks(): void {
  if (mayHaveMicrotasks) outside.runMicrotasks();
  mayHaveMicrotasks = false;
}

export function expectMicrotasks(): void {
  mayHaveMicrotasks = true;
}

function runTicks(): void {
  while (ticks.length > 0) {
    const due = ticks;
    ticks = [];
    for (const tick of due) runOrReport(tick);
  }
}

function runOrReport(callback: () => unknown): void {
  try {
    if (!hasEnded()) callback();
  } catch (error) {
    reportUncaught(error);
  }
}

export function runDueTimers(): void {
  while (timers.length > 0 && timers[0].dueUs <= getNowUs() && !hasEnded()) {
    const timer = timers.shift()!;
    lastFired = timer;
    runCallback(() => timer.fire());
  }
}

/** One turn of the loop. @returns whether it ran anything. */
export function runImmediates(): boolean {
  if (immediates.length === 0 || ++turns > MAX_TURNS) return false;
  const due = immediates;
  immediates = [];
  for (const { callback } of onlyPending(due)) runCallback(callback);
  return true;
}

/** One immediate may clear a later one of the same turn. */
function* onlyPending(due: readonly Immediate[]): Iterable<Immediate> {
  for (const immediate of due) if (!immediate.isCleared) yield immediate;
}

export function resetTurns(): void {
  turns = 0;
}

export function findWakeUs(): number | null {
  const wakeUs = Math.min(timers[0]?.dueUs ?? Infinity, immediates.length > 0 ? getNowUs() + 1000 : Infinity);
  return wakeUs === Infinity ? null : wakeUs;
}

/** Whether something is pending that keeps a process of Node alive. */
export function hasWork(): boolean {
  return immediates.length > 0 || timers.some((timer) => timer.hasRef());
}

class Handle {
  #isReferenced = true;

  ref(): this {
    this.#isReferenced = true;
    return this;
  }

  unref(): this {
    this.#isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.#isReferenced;
  }
}

class Timeout extends Handle {
  readonly id = ++lastId;
  dueUs = 0;
  readonly #callback: () => unknown;
  readonly #delayUs: number;
  readonly #repeats: boolean;
  #isCleared = false;

  constructor(callback: AnyFunction, delayMs: unknown, args: readonly unknown[], repeats: boolean) {
    super();
    requireFunction(callback);
    const ms = Number(delayMs);
    this.#callback = () => callback.apply(this, [...args]);
    this.#delayUs = (ms >= 1 && ms <= 0x7fff_ffff ? Math.trunc(ms) : 1) * 1000;
    this.#repeats = repeats;
    this.#schedule();
  }

  fire(): void {
    try {
      this.#callback();
    } finally {
      if (this.#repeats) this.refresh();
    }
  }

  refresh(): this {
    this.#unschedule();
    if (!this.#isCleared) this.#schedule();
    return this;
  }

  close(): this {
    this.#isCleared = true;
    return this.refresh();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    return this.id;
  }

  #schedule(): void {
    this.dueUs = getNowUs() + this.#delayUs;
    timers.splice(timers.findLastIndex(({ dueUs }) => dueUs <= this.dueUs) + 1, 0, this);
  }

  #unschedule(): void {
    const index = timers.indexOf(this);
    if (index >= 0) timers.splice(index, 1);
  }
}

class Immediate extends Handle {
  readonly callback: () => unknown;
  isCleared = false;

  constructor(callback: AnyFunction, args: readonly unknown[]) {
    super();
    requireFunction(callback);
    this.callback = () => callback.apply(this, [...args]);
    immediates.push(this);
  }

  [Symbol.dispose](): void {
    this.isCleared = true;
  }
}

function requireFunction(callback: unknown): void {
  requireType('callback', callback, 'function');
}

export function setTimeout(callback: AnyFunction, delayMs?: unknown, ...args: unknown[]): Timeout {
  return new Timeout(callback, delayMs, args, false);
}

export function setInterval(callback: AnyFunction, delayMs?: unknown, ...args: unknown[]): Timeout {
  return new Timeout(callback, delayMs, args, true);
}

export function clearTimeout(timer: unknown): void {
  if (timer instanceof Timeout) timer.close();
  else if (typeof timer === 'object') return;
  else if (lastFired?.id === Number(timer)) lastFired.close();
  else timers.find(({ id }) => id === Number(timer))?.close();
}

export function setImmediate(callback: AnyFunction, ...args: unknown[]): Immediate {
  return new Immediate(callback, args);
}

export function clearImmediate(immediate: unknown): void {
  if (immediate instanceof Immediate) immediate.isCleared = true;
}

export function nextTick<Args extends unknown[]>(callback: (...args: Args) => unknown, ...args: Args): void {
  requireFunction(callback);
  countJob();
  ticks.push(() => callback(...args));
}

const RESOLVED = Promise.resolve();

export function queueMicrotask(callback: () => unknown): void {
  requireFunction(callback);
  RESOLVED.then(() => runOrReport(callback));
}

/** The module `timers`, whose functions are globals too. */
export const timerFunctions = {
  setTimeout,
  setInterval,
  setImmediate,
  clearTimeout,
  clearInterval: clearTimeout,
  clearImmediate,
};
