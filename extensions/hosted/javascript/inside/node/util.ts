/** The module `util`: the real one, except for what makes promises or has a state. */
import type { InspectOptions } from 'node:util';
import { borrow, borrowAll, borrowClass, structuredClone } from '../clone.ts';
import { nextTick } from '../event-loop.ts';
import { type AnyFunction, outside, real } from '../outside.ts';
import { withRefusals } from '../refusals.ts';
import { TextDecoder, TextEncoder } from '../web/encoding.ts';
import type { AbortSignal } from '../web/events.ts';
import { inspectOptions } from './console.ts';
import { createError, requireType } from './errors.ts';
import { addAbortListener } from './events.ts';

const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');

function promisify(original: AnyFunction & { [PROMISIFIED]?: AnyFunction }): AnyFunction {
  requireType('original', original, 'function');
  function promisified(this: unknown, ...args: unknown[]) {
    return new Promise((resolve, reject) => {
      original.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
    });
  }
  const value =
    original[PROMISIFIED] ?? Object.defineProperties(promisified, Object.getOwnPropertyDescriptors(original));
  requireType('util.promisify.custom', value, 'function');
  return Object.defineProperty(value, PROMISIFIED, { value, configurable: true });
}
promisify.custom = PROMISIFIED;

function callbackify(original: (...args: unknown[]) => Promise<unknown>): AnyFunction {
  requireType('original', original, 'function');
  const wrapFalsy = (reason: unknown) =>
    reason || createError(Error, 'ERR_FALSY_VALUE_REJECTION', 'the reason of a rejection is falsy', { reason });
  return function (this: unknown, ...args) {
    requireType('callback', args.at(-1), 'function');
    const callback = (args.pop() as AnyFunction).bind(this);
    original.apply(this, args).then(
      (value) => nextTick(callback, null, value),
      (reason) => nextTick(callback, wrapFalsy(reason)),
    );
  };
}

function createInspect(): object {
  const { inspect } = real('util');
  const own = borrow(
    (value: unknown, options?: InspectOptions | boolean, depth = inspectOptions.depth, colors = false) => {
      const given = typeof options === 'boolean' ? { showHidden: options } : options;
      return inspect(value, { colors, ...inspectOptions, depth, ...given } as InspectOptions);
    },
  );
  Object.assign(own, {
    custom: inspect.custom,
    colors: structuredClone(inspect.colors),
    styles: JSON.parse(JSON.stringify(inspect.styles)),
  });
  return Object.defineProperty(own, 'defaultOptions', {
    get: () => inspectOptions,
    set: (options) => Object.assign(inspectOptions, options),
  });
}

export function createUtil(): object {
  const util = real('util');
  const debuglog = () => Object.assign(() => {}, { enabled: false });
  return withRefusals('util', {
    ...borrowAll(util, /^(formatWith|is[A-Z]|stripVT|toUSV|getSystemError|inherits|parseEnv)/),
    format: borrow((...args: unknown[]) => util.formatWithOptions(inspectOptions, ...args)),
    inspect: createInspect(),
    _extend: Object.assign,
    types: borrowAll(util.types, /^is/),
    parseArgs: (config: object) => borrow(util.parseArgs)({ args: [...outside.args], ...config }),
    // No stream of a realm is a terminal.
    styleText(style: 'red', text: string, { validateStream = true } = {}) {
      const styled = borrow(util.styleText)(style, text, { validateStream: false });
      return validateStream ? text : styled;
    },
    deprecate: (original: unknown) => original,
    debuglog,
    debug: debuglog,
    aborted: (signal: AbortSignal) => new Promise<void>((resolve) => addAbortListener(signal, resolve)),
    promisify,
    callbackify,
    TextEncoder,
    TextDecoder,
    MIMEType: borrowClass(util.MIMEType),
    MIMEParams: borrowClass(util.MIMEParams),
  });
}
