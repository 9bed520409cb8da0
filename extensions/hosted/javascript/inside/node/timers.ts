/** The module `timers/promises`. */

import * as loop from '../event-loop.ts';
import { type Abortable, waitAbortably } from './abortable.ts';
import { requireType } from './errors.ts';

type Options = Abortable & { readonly ref?: boolean };

function requireOptions(options: Options): void {
  requireType('options', options, 'object');
  requireType('options.ref', options.ref ?? true, 'boolean');
}

function setTimeout<T>(delayMs?: number, value?: T, options: Options = {}): Promise<T | undefined> {
  return waitAbortably(options, (resolve) => {
    requireOptions(options);
    const timer = loop.setTimeout(() => resolve(value), delayMs);
    if (options.ref === false) timer.unref();
    return () => timer.close();
  });
}

function setImmediate<T>(value?: T, options: Options = {}): Promise<T | undefined> {
  return waitAbortably(options, (resolve) => {
    requireOptions(options);
    const immediate = loop.setImmediate(() => resolve(value));
    return () => loop.clearImmediate(immediate);
  });
}

/** Periods that pass while the caller is busy are made up for, as in Node. */
async function* setInterval<T>(delayMs?: number, value?: T, options: Options = {}): AsyncGenerator<T | undefined> {
  requireOptions(options);
  let due = 0;
  let wake = () => {};
  const timer = loop.setInterval(() => {
    due++;
    wake();
  }, delayMs);
  if (options.ref === false) timer.unref();
  const waitForPeriod = (resolve: (value: null) => void) => {
    wake = () => resolve(null);
    return () => {};
  };
  try {
    for (; ; due--) {
      if (due === 0 || options.signal?.aborted) await waitAbortably(options, waitForPeriod);
      yield value;
    }
  } finally {
    timer.close();
  }
}

export const timerPromises = {
  setTimeout,
  setImmediate,
  setInterval,
  scheduler: {
    wait: (delayMs: number, options?: Options) => setTimeout(delayMs, undefined, options),
    yield: () => setImmediate(),
  },
};

const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');
Object.assign(loop.setTimeout, { [PROMISIFIED]: setTimeout });
Object.assign(loop.setImmediate, { [PROMISIFIED]: setImmediate });
