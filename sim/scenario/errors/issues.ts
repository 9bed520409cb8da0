/** Turns the issues of zod into problems that say what was found and what was expected. */
import { z } from 'zod';
import { type Path, pathText, rawValueAt, type Tree, toRawValue, treeAt } from '../syntax/tree.ts';
import { parseExpectation } from './expectation.ts';
import { describeValue, didYouMean, type Problems } from './problem.ts';
import { replacementHint } from './renamed.ts';

type Issue = z.core.$ZodIssue;

/** Adds a problem for each issue. */
export function addIssues(issues: readonly Issue[], schema: z.core.$ZodType, root: Tree, problems: Problems): void {
  const all = issues.flatMap((each) => flattenIssue(each, [], root));
  // A mistyped key also causes "exactly one of …", which does not help.
  const mistyped = new Set(
    all.filter((issue) => issue.code === 'unrecognized_keys').map((issue) => pathText(issue.path)),
  );
  for (const issue of all) {
    if (issue.code !== 'custom' || !mistyped.has(pathText(issue.path))) addIssue(issue, schema, root, problems);
  }
}

function addIssue(issue: Issue, schema: z.core.$ZodType, root: Tree, problems: Problems): void {
  const path = issue.path;
  const value = rawValueAt(root, path);
  if (issue.code === 'unrecognized_keys') {
    const known = knownKeys(schema, path, toRawValue(root));
    for (const key of issue.keys) {
      const here = [...path, key];
      // The key belongs to another option of a union.
      if (known.includes(key)) problems.key(here, null, `"${key}" cannot be combined with the other keys here`);
      else problems.name(here, 'key', key, known, replacementHint(here, root));
    }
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
  const isUnknownKey = (issue: Issue) => here(issue) && issue.code === 'unrecognized_keys';
  const known = fitting.filter((issues) => !issues.some(isUnknownKey));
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
  if (expected.startsWith(ONE_OF) && typeof value === 'string') {
    return didYouMean(value, expected.slice(ONE_OF.length).split(', '));
  }
  const wantsText =
    parseExpectation(issue.message) === null && issue.code === 'invalid_type' && issue.expected === 'string';
  return wantsText && typeof value !== 'object' && value !== undefined
    ? `write it in quotes: "${String(value)}"`
    : null;
}

/** The keys that a schema allows at a path, in any option that has an object there. */
function knownKeys(schema: z.core.$ZodType, path: Path, value: unknown): readonly string[] {
  const [key, ...rest] = path;
  const below = key === undefined ? undefined : (value as Record<PropertyKey, unknown> | undefined)?.[key];
  const keys = unwrapSchema(schema, value).flatMap((object) => {
    if (object instanceof z.core.$ZodObject) {
      const shape: z.core.$ZodLooseShape = object._zod.def.shape;
      if (key === undefined) return Object.keys(shape);
      const child = shape[String(key)];
      return child === undefined ? [] : knownKeys(child, rest, below);
    }
    if (key === undefined) return [];
    if (object instanceof z.core.$ZodArray) return knownKeys(object._zod.def.element, rest, below);
    if (object instanceof z.core.$ZodTuple) return knownKeys(object._zod.def.items[Number(key)], rest, below);
    if (object instanceof z.core.$ZodRecord) return knownKeys(object._zod.def.valueType, rest, below);
    return [];
  });
  return [...new Set(keys)];
}

/** The schemas that apply to a value, without wrappers and unions. */
function unwrapSchema(schema: z.core.$ZodType, value: unknown): readonly z.core.$ZodType[] {
  if (schema instanceof z.core.$ZodDiscriminatedUnion) {
    const chosen = (value as Record<string, z.core.util.Primitive> | null)?.[schema._zod.def.discriminator];
    return schema._zod.def.options.filter((option) =>
      option._zod.propValues?.[schema._zod.def.discriminator]?.has(chosen),
    );
  }
  if (schema instanceof z.core.$ZodUnion)
    return schema._zod.def.options.flatMap((option) => unwrapSchema(option, value));
  if (schema instanceof z.core.$ZodPipe) {
    const { in: first, out } = schema._zod.def;
    return unwrapSchema(first instanceof z.core.$ZodTransform ? out : first, value);
  }
  const inner = (schema._zod.def as { readonly innerType?: z.core.$ZodType }).innerType;
  return inner === undefined ? [schema] : unwrapSchema(inner, value);
}
