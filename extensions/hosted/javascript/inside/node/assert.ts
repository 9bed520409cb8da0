/** The module `assert`. The real one compares, but it knows neither this realm's errors nor its promises. */
import { adoptError } from '../foreign-errors.ts';
import { type AnyFunction, real } from '../outside.ts';
import { withRefusals } from '../refusals.ts';
import { createError, createTypeError, requireType } from './errors.ts';

class AssertionError extends Error {
  override readonly name = 'AssertionError';

  constructor(options: object) {
    requireType('options', options, 'object');
    const { AssertionError: Original } = real('assert');
    const original = options instanceof Original ? options : new Original(options);
    super(original.message);
    Object.assign(this, original);
  }
}

/** The real `throws` would take a class of this realm for a predicate, and an error for an empty object. */
function toExpectation(expected: unknown): unknown {
  if (expected instanceof Error) return { ...expected, name: expected.name, message: expected.message };
  const isClass = typeof expected === 'function' && expected.prototype instanceof Error;
  if (!isClass) return expected;
  return Object.defineProperty((error: unknown) => error instanceof expected, 'name', { value: expected.name });
}

function borrowCheck(name: string, check: AnyFunction): AnyFunction {
  return (...args) => {
    if (/throw/i.test(name) && args.length > 1) args[1] = toExpectation(args[1]);
    try {
      check(...args);
    } catch (error) {
      if (!(error instanceof real('assert').AssertionError)) throw adoptError(error);
      const message = args[name === 'fail' ? 0 : 2];
      throw message instanceof Error ? message : new AssertionError(error);
    }
  };
}

const isThenable = (value: unknown) => typeof (value as Promise<unknown> | null)?.then === 'function';

/** `rejects` from `throws`, and `doesNotReject` from `doesNotThrow`. */
function makeAsync(operator: string, check: AnyFunction) {
  return async (subject: unknown, ...expected: unknown[]) => {
    if (typeof subject !== 'function' && !isThenable(subject))
      throw createTypeError('asyncFn', 'a function or a promise', subject);
    const promise = typeof subject === 'function' ? subject() : subject;
    if (!isThenable(promise))
      throw createError(TypeError, 'ERR_INVALID_RETURN_VALUE', '"asyncFn" must return a promise');
    const [result] = await Promise.allSettled([promise]);
    const repeat = () => {
      if (result.status === 'rejected') throw result.reason;
    };
    try {
      check(repeat, ...expected);
    } catch (error) {
      if (error instanceof AssertionError && error !== (result as PromiseRejectedResult).reason)
        Object.assign(error, { operator, message: error.message.replace(/^(\w+ \w+) exception/, '$1 rejection') });
      throw error;
    }
  };
}

/** @param original the real `assert`, or its strict form. @param strict by default, the result. */
export function createAssert(original: object, strict?: object): object {
  const checks: Record<string, AnyFunction> = {};
  for (const [name, check] of Object.entries(original))
    if (/^(fail|match|throws|ifError|doesNot(Match|Throw)|.*[eE]qual)$/.test(name))
      checks[name] = borrowCheck(name, check);
  // Without a message, the real one would read the file of its caller.
  const ok = (actual: unknown, given?: unknown) => {
    if (actual) return;
    if (given instanceof Error) throw given;
    const message = given ?? 'The expression evaluated to a falsy value';
    const error = new AssertionError({ actual, expected: true, operator: '==', message });
    throw Object.assign(error, { generatedMessage: message !== given });
  };
  const rejects = makeAsync('rejects', checks.throws);
  const doesNotReject = makeAsync('doesNotReject', checks.doesNotThrow);
  return withRefusals(
    'assert',
    Object.assign(ok, checks, { ok, rejects, doesNotReject, AssertionError, strict: strict ?? ok }),
  );
}
