/** Turns the issues of zod into problems that say what was found and what was expected. */

import type { z } from 'zod';
import { SELECTOR_EXPECTED } from '../language/units.ts';
import { selectorHint } from '../selector.ts';
import { type Path, pathText, rawValueAt, type Tree, treeAt } from '../syntax/tree.ts';
import { parseExpectation } from './expectation.ts';
import { fieldsAt, type Schema } from './fields.ts';
import { describeValue, didYouMean, type Problems } from './problem.ts';
import { studyHint } from './study-keys.ts';

export type Issue = z.core.$ZodIssue;

/** Adds a problem for each issue. */
export function addIssues(issues: readonly Issue[], schema: Schema, root: Tree, problems: Problems): void {
  for (const issue of withoutConsequences(listIssues(issues, root))) addIssue(issue, schema, root, problems);
}

/** The issues with their complete paths. Each unknown key is one issue, at the path of that key. */
export function listIssues(issues: readonly Issue[], root: Tree): readonly Issue[] {
  return issues
    .flatMap((each) => flattenIssue(each, [], root))
    .flatMap((issue): Issue[] =>
      issue.code === 'unrecognized_keys'
        ? issue.keys.map((key) => ({ ...issue, path: [...issue.path, key] }))
        : [issue],
    );
}

export function isUnknownKey(issue: Issue): boolean {
  return issue.code === 'unrecognized_keys';
}

/** A mistyped key also causes "exactly one of …", which does not help. */
export function withoutConsequences(issues: readonly Issue[]): readonly Issue[] {
  const mistyped = new Set(issues.filter(isUnknownKey).map(({ path }) => pathText(path.slice(0, -1))));
  return issues.filter((issue) => issue.code !== 'custom' || !mistyped.has(pathText(issue.path)));
}

/** @param issue from `listIssues`. */
export function addIssue(issue: Issue, schema: Schema, root: Tree, problems: Problems): void {
  const path = issue.path;
  const value = rawValueAt(root, path);
  if (isUnknownKey(issue)) {
    const key = String(path.at(-1));
    const known = [...new Set(fieldsAt(schema, root, path.slice(0, -1)).map(([name]) => name))];
    // The key belongs to another option of a union.
    if (known.includes(key)) problems.key(path, null, `"${key}" cannot be combined with the other keys here`);
    else problems.name(path, 'key', key, known, studyHint(path, root));
    return;
  }
  if (issue.code === 'custom' && parseExpectation(issue.message) === null) {
    problems.value(path, null, issue.message);
    return;
  }
  const expected = describeExpected(issue);
  problems.value(path, describeValue(value), expected, hintFor(issue, expected, value));
}

/**
 * Replaces the issue of a union with those of the option that the user meant, if that is clear, and
 * completes its path. For a scalar the union's own message is better: it lists all possible values.
 */
function flattenIssue(issue: Issue, prefix: Path, root: Tree): readonly Issue[] {
  const path = [...prefix, ...issue.path];
  const whole = { ...issue, path } as Issue;
  if (issue.code === 'invalid_union') {
    if (parseExpectation(issue.message) !== null && treeAt(root, path)?.kind === 'scalar') return [whole];
    const options = issue.errors.map((option) => option.flatMap((each) => flattenIssue(each, path, root)));
    // If the union has no message of its own, the issues of its first option are better than none.
    const isMute = describeExpected(issue) === '' && options.length > 0;
    return intendedOption(options, path) ?? (isMute ? options[0] : [whole]);
  }
  if (issue.code === 'invalid_key' || issue.code === 'invalid_element') {
    return issue.issues.flatMap((each) => flattenIssue(each, path, root));
  }
  return [whole];
}

/** The issues of the option whose shape the value has; null if none or several match. */
function intendedOption(options: readonly (readonly Issue[])[], path: Path): readonly Issue[] | null {
  const here = (issue: Issue) => issue.path.length === path.length;
  const isWrongShape = (issue: Issue) => here(issue) && WRONG_SHAPE.has(issue.code);
  const fitting = options.filter((issues) => !issues.some(isWrongShape));
  if (fitting.length === 1) return fitting[0];
  const known = fitting.filter((issues) => !issues.some((issue) => here(issue) && isUnknownKey(issue)));
  // If no option has these keys, they are the error in any case.
  return known.length === 1 ? known[0] : (fitting.find((issues) => issues.every(here)) ?? null);
}

const WRONG_SHAPE: ReadonlySet<string> = new Set(['invalid_type', 'invalid_value', 'invalid_union']);

function describeExpected(issue: Issue): string {
  const expected = parseExpectation(issue.message);
  // Our own messages begin with "expected", those of zod with "Invalid", "Too small" and so on.
  if (expected !== null) return expected;
  switch (issue.code) {
    case 'invalid_type':
      return TYPES[issue.expected] ?? issue.expected;
    case 'invalid_value':
      return issue.values.length === 1 ? String(issue.values[0]) : `${ONE_OF}${issue.values.map(String).join(', ')}`;
    case 'too_small':
      return `${SIZED[issue.origin] ?? 'a number'} of ${issue.inclusive === false ? 'more than' : 'at least'} ${issue.minimum}`;
    case 'too_big':
      return `${SIZED[issue.origin] ?? 'a number'} of ${issue.inclusive === false ? 'less than' : 'at most'} ${issue.maximum}`;
    case 'not_multiple_of':
      return `a multiple of ${issue.divisor}`;
    case 'invalid_format':
      return issue.format === 'regex'
        ? `a string that matches ${issue.pattern}`
        : `a string in the format ${issue.format}`;
    case 'invalid_union':
      return alternatives(issue.errors);
    default:
      return issue.message;
  }
}

/** For a union without its own message. */
function alternatives(options: readonly (readonly Issue[])[]): string {
  const expected = options.flatMap((issues) => issues.filter((issue) => issue.path.length === 0).map(describeExpected));
  return [...new Set(expected)].join(', or ');
}

const ONE_OF = 'one of: ';

const TYPES: Readonly<Record<string, string>> = {
  string: 'a string',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  object: 'a map (key: value)',
  record: 'a map (key: value)',
  array: 'a list',
  tuple: 'a list',
  null: 'nothing',
};

/** What has a minimum or a maximum, if it is not a number. */
const SIZED: Readonly<Record<string, string>> = {
  string: 'a string with a length',
  array: 'a list with a length',
  int: 'a whole number',
};

function hintFor(issue: Issue, expected: string, value: unknown): string | null {
  if (issue.code === 'custom' && issue.params?.hint) return issue.params.hint;
  if (expected.startsWith(SELECTOR_EXPECTED) && typeof value === 'string') return selectorHint(value);
  if (expected.startsWith(ONE_OF) && typeof value === 'string') {
    return didYouMean(value, expected.slice(ONE_OF.length).split(', '));
  }
  const wantsText =
    parseExpectation(issue.message) === null && issue.code === 'invalid_type' && issue.expected === 'string';
  return wantsText && typeof value !== 'object' && value !== undefined
    ? `write it in quotes: "${String(value)}"`
    : null;
}
