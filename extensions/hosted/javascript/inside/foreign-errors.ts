/** An error of the real Node would fail the program's `instanceof`, and its stack has real paths. */
import { type AnyFunction, outside, real } from './outside.ts';
import { DOMException } from './web/exception.ts';

const CLASSES = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];

export function copyError({ name, message }: Error): Error {
  return new (CLASSES.find((Class) => Class.name === name) ?? Error)(message);
}

/** What the program's own callbacks have thrown stays as it is. */
export function adoptError(error: unknown): unknown {
  if (error instanceof outside.web.DOMException) return new DOMException(error.message, error.name);
  const isForeign = !(error instanceof Error) && real('util').types.isNativeError(error);
  return isForeign ? Object.assign(copyError(error), error) : error;
}

/** For a function of the real Node that returns no new object. The others need `borrow`. */
export function withOwnErrors<Original>(original: Original): Original {
  return function (this: unknown, ...args: unknown[]) {
    try {
      return (original as AnyFunction).apply(this, args);
    } catch (error) {
      throw adoptError(error);
    }
  } as Original;
}
