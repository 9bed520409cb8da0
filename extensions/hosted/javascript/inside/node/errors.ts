/** Errors with a `code`, as Node throws them. The class and the code are Node's; the texts are ours. */
import { real } from '../outside.ts';

export type CodedError = Error & { readonly code: string };

/** @param details more properties, such as `syscall`. */
export function createError(Class: ErrorConstructor, code: string, message: string, details?: object): CodedError {
  return Object.assign(new Class(message), { code }, details);
}

function describeMismatch(name: string, expected: string, value: unknown): string {
  const shown = real('util').inspect(value, { depth: -1, maxStringLength: 40, breakLength: Infinity });
  return `"${name}" must be ${expected}, not ${shown}`;
}

/** @param expected such as `a string`. */
export function createTypeError(name: string, expected: string, value: unknown): CodedError {
  return createError(TypeError, 'ERR_INVALID_ARG_TYPE', describeMismatch(name, expected, value));
}

export function createRangeError(name: string, expected: string, value: unknown): CodedError {
  return createError(RangeError, 'ERR_OUT_OF_RANGE', describeMismatch(name, expected, value));
}

/** `null` is no object here. */
export function requireType(
  name: string,
  value: unknown,
  type: 'boolean' | 'function' | 'number' | 'object' | 'string',
) {
  if (typeof value !== type || value === null) throw createTypeError(name, `of type ${type}`, value);
}

/** Both bounds are included. */
export function requireInteger(name: string, value: unknown, min = 0, max = Number.MAX_SAFE_INTEGER): void {
  requireType(name, value, 'number');
  if (!Number.isInteger(value) || (value as number) < min || (value as number) > max)
    throw createRangeError(name, `an integer from ${min} to ${max}`, value);
}

/** The option may be missing, and may be the signal of a polyfill. */
export function requireSignal(signal: unknown): void {
  if (signal !== undefined && !('aborted' in Object(signal))) throw createTypeError('signal', 'an AbortSignal', signal);
}
