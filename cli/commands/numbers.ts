import { InputError } from '../shell/errors.ts';

/** The value of an option as a whole number. @throws InputError if it is below `least`. */
export function wholeNumber(option: string, text: string, least: number): number {
  const value = /^\d{1,12}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= least) return value;
  throw new InputError(`${option}: found ${JSON.stringify(text)}, expected a whole number, at least ${least}`);
}
