/** A failed `expect` or `assert` in a property, as a violation. */
import { stripVTControlCharacters } from 'node:util';
import { formatFlow, formatFlowWithin } from '../../sim/base/flow-style.ts';
import type { Violation } from '../../sim/contract/violation.ts';
import { findDifferences } from '../../sim/tools/compare/differences.ts';
import { findUserLine } from './user-line.ts';

/** The fields that Chai, Vitest and `node:assert` give to their errors. */
interface FailedAssertion extends Error {
  readonly actual?: unknown;
  readonly expected?: unknown;
  readonly operator?: string;
  readonly code?: string;
}

/** Chai gives the same `operator` to most matchers, so only their messages tell them apart. */
const EQUALITY = / to ((deeply |strictly )?equal|match object) |Object\.is equality/;

const MAX_DIFFERENCES = 5;
const MAX_VALUE_CHARACTERS = 200;

/** The matchers that Vitest or a user adds with `expect.extend` throw an error with another name. */
export const isFailedAssertion = (error: Error) =>
  error.name === 'AssertionError' || ('actual' in error && 'expected' in error);

/** Finding the line is slow, and a liveness property fails the same assertion thousands of times. */
let last: { readonly stack: string | undefined; readonly line: string | null } | null = null;

/**
 * Its message on one line, with the place in the test: `expected 1 to be 2 (ring.test.ts:9)`. The
 * differences follow on further lines. The place is also its kind, so that shrinking keeps the
 * assertion that fails.
 */
export function describeAssertion(error: FailedAssertion): Violation {
  if (last === null || last.stack !== error.stack) last = { stack: error.stack, line: findUserLine(error) };
  const { line } = last;
  const title = `${stripVTControlCharacters(error.message)}${line ? ` (${line})` : ''}`.replace(/\s+/g, ' ').trim();
  return { message: [title, ...listDifferences(error)].join('\n'), processes: [], ...(line && { kind: line }) };
}

/** A runner's message abbreviates both values, so they may look equal there. */
function listDifferences({ actual, expected, operator = '', code, message }: FailedAssertion): readonly string[] {
  // Other matchers, such as `toContain`, do not expect the two values to be equal.
  const isEquality = code === 'ERR_ASSERTION' ? /^(deep)?(strict)?equal$/i.test(operator) : EQUALITY.test(message);
  if (!isEquality) return [];
  const isShown = (value: unknown) => Object(value) !== value && message.includes(String(value));
  if (isShown(actual) && isShown(expected)) return [];
  const differences = findDifferences(
    toComparable(actual, expected),
    toComparable(expected, actual),
    MAX_DIFFERENCES + 1,
  );
  const lines = differences.map(
    ({ path, left, right }) => `  ${path || 'the value'}: found ${format(left)}, expected ${format(right)}`,
  );
  return lines.length > MAX_DIFFERENCES ? [...lines.slice(0, MAX_DIFFERENCES), '  …'] : lines;
}

const format = (value: unknown) => (value === undefined ? 'nothing' : formatFlowWithin(value, MAX_VALUE_CHARACTERS));

/** Deeper parts are not compared, because a value may refer to itself. */
const MAX_DEPTH = 12;

/** The value as a tree of plain data. A matcher in it, such as `expect.any(Number)`, becomes the part that it accepts. */
function toComparable(value: unknown, other: unknown, depth = 0): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if ('asymmetricMatch' in value && typeof value.asymmetricMatch === 'function')
    return value.asymmetricMatch(other) ? toComparable(other, undefined, depth) : String(value);
  if (depth === MAX_DEPTH) return '…';
  const below = (part: unknown, key: string | number) =>
    toComparable(part, other instanceof Map ? other.get(key) : Object(other)[key], depth + 1);
  if (value instanceof Map) return Object.fromEntries([...value].map(([key, part]) => [key, below(part, key)]));
  // The order of a Set does not count, so each member is compared under its own text.
  if (value instanceof Set && other instanceof Set)
    return Object.fromEntries([...value].map(below).map((member) => [formatFlow(member), member]));
  if (Array.isArray(value) || value instanceof Set) return [...value].map(below);
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, below(part, key)]));
}
