import { z } from 'zod';

const PREFIX = 'expected ';

/** The error message of a schema that says what was expected. `parseExpectation` reads it again. */
export function expectation(expected: string): string {
  return PREFIX + expected;
}

/** The same as the option of a schema. */
export function expecting(expected: string): { readonly error: string } {
  return { error: expectation(expected) };
}

/** The text that was passed to `expectation`; null for other messages. */
export function parseExpectation(message: string): string | null {
  return message.startsWith(PREFIX) ? message.slice(PREFIX.length) : null;
}

/** Reports an invalid value from a transformation or refinement. @param path the invalid part. */
export function refuse(
  ctx: z.RefinementCtx,
  expected: string,
  path: readonly PropertyKey[] = [],
  hint: string | null = null,
): never {
  ctx.addIssue({ code: 'custom', message: expectation(expected), path: [...path], params: { hint } });
  return z.NEVER;
}
