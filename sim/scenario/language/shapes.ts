/** Shapes that several parts of the language have. */
import { z } from 'zod';
import { expectation, expecting } from '../errors/expectation.ts';

/** One value, or a list of them. */
export function oneOrMore<T extends z.ZodType>(schema: T, what: string) {
  return z.union([z.array(schema), schema], expecting(`${what}, or a list of them`));
}

/** Two numbers in order. @param what `durations`. */
export function range<T extends z.ZodType<number>>(value: T, what: string, form = '[least, most]') {
  return z
    .tuple([value, value], expecting(`two ${what}, ${form}`))
    .refine(([min, max]) => (min as number) <= (max as number), expecting(`two ${what}, the lower one first`));
}

/** The error for a discriminated union of maps. @param names the values of the discriminator. */
export function expectingKind(map: string, names: readonly string[]) {
  return {
    error: (issue: { readonly code: string }) =>
      expectation(issue.code === 'invalid_type' ? map : `one of: ${names.join(', ')}`),
  };
}

/** @throws Error if a system uses a name that is already a key of the scenario language. */
export function withoutClashes<T extends Readonly<Record<string, unknown>>>(
  shape: T,
  taken: readonly string[],
  where: string,
  what = 'an argument',
): T {
  const clash = taken.find((name) => Object.hasOwn(shape, name));
  if (clash !== undefined) throw new Error(`${where} has ${what} "${clash}", a reserved word of the scenario language`);
  return shape;
}
