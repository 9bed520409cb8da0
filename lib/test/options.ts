/** Checks the options that only `fuzz` has. The schema of scenarios checks all others. */
import { describeValue } from '../../sim/scenario/errors/problem.ts';
import { isRawMap, type RawMap, readDuration } from '../../sim/scenario/syntax/raw.ts';

/** It may be the text of a number, as an environment variable is. Null means the default. */
function isNumber(value: unknown): boolean {
  const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
  return number === null || (typeof number === 'number' && !Number.isNaN(number));
}

const isFault = (value: unknown) => typeof value === 'string' || isRawMap(value);

/** `operations: isBusy && { … }` may be false. */
function isWorkload(value: unknown): boolean {
  if (Array.isArray(value)) return value.length === 0;
  return (
    value === false || (isRawMap(value) && Object.values(value).every((load) => !load || typeof load !== 'number'))
  );
}

const RULES: Readonly<Record<string, readonly [isValid: (value: unknown, all: RawMap) => boolean, expected: string]>> =
  {
    runs: [isNumber, 'a number'],
    seconds: [isNumber, 'a number'],
    seed: [isNumber, 'a number'],
    faults: [(value) => Array.isArray(value) && value.every(isFault), "a list such as ['crash', { pause: 'n1' }]"],
    operations: [isWorkload, "operations with their rates, such as { read: '2/s' }"],
    writes: [(value) => !value || isWorkload(value), "operations with their rates, such as { write: '2/s' }"],
    within: [(value, { eventually }) => readDuration(value) !== null || !eventually, "a duration such as '30s'"],
  };

/** One line for each option with a wrong value. */
export function findWrongOptions(options: object): readonly string[] {
  return Object.entries(RULES).flatMap(([name, [isValid, expected]]) => {
    const value = (options as RawMap)[name];
    if (value === undefined || isValid(value, options as RawMap)) return [];
    return `fuzz: ${name}: found ${describeValue(value)}, expected ${expected}`;
  });
}

export const toNumber = (value: number | string | undefined | null) =>
  value === undefined || value === null ? undefined : Number(value);
