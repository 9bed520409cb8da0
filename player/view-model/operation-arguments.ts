/** An operation as a user types it: `find film.avi`, `read sport unread=true`. */
import { parse } from 'yaml';
import type { System } from '../../sim/index.ts';

type Arguments = Readonly<Record<string, unknown>>;

export interface TypedOperation {
  readonly operation: string;
  readonly arguments: Arguments;
  /** The values without a name, as they were typed. */
  readonly positional: readonly string[];
}

/** A text in quotes and a list are one word. */
export function splitWords(line: string): readonly string[] {
  return line.match(/([^\s="]+=)?("(\\.|[^"\\])*"|\[[^\]]*\])|\S+/g) ?? [];
}

/** The name in `key=54`; undefined for a positional value. */
export const findArgumentName = (word: string) => /^([^\s="[]+)=/.exec(word)?.[1];

/** A value as one word. */
export function formatArgument(value: string | number): string {
  return typeof value === 'string' && (/[\s="]/.test(value) || parseValue(value) !== value)
    ? JSON.stringify(value)
    : String(value);
}

/** @returns the operation, or what is wrong with the line. */
export function parseOperation(line: string): TypedOperation | string {
  const [operation = '', ...words] = splitWords(line);
  const named: Record<string, unknown> = {};
  for (const word of words) {
    const name = findArgumentName(word);
    if (word.startsWith('=')) return 'write name=value without spaces';
    if (name === undefined) continue;
    const text = word.slice(name.length + 1);
    const value = parseValue(text);
    // `1E3` and `0010` may be names, and the number would lose them.
    named[name] = typeof value === 'number' && String(value) !== text ? text : value;
    if (named[name] === undefined) return `${name}: found ${text}, expected a number, a word, "a text" or [a, list]`;
  }
  return { operation, arguments: named, positional: words.filter((word) => findArgumentName(word) === undefined) };
}

/** As in a scenario; undefined if it is no YAML. */
function parseValue(text: string): unknown {
  // YAML reads a word such as `!x`, `>5` or `#goal` as its own syntax, and gives an empty value.
  if (/^[!|>#&]/.test(text)) return text;
  try {
    return parse(text, { logLevel: 'error' });
  } catch {
    return undefined;
  }
}

/** A name may look like a number, so only the argument's schema can tell which was meant. */
function listReadings(value: unknown): readonly unknown[] {
  if (typeof value === 'number' || typeof value === 'boolean') return [value, String(value)];
  if (Array.isArray(value)) return [value, value.map(String)];
  return typeof value === 'string' && typeof parseValue(value) === 'number' ? [value, parseValue(value)] : [value];
}

/**
 * Gives each positional value to the first free argument that accepts it: `lookup 54` has a key, and
 * `lookup dog.jpg` a name. A list takes all values that are left, and so does a text at the end.
 * @returns all arguments by name, or what is wrong with them.
 */
export function nameArguments(
  schema: System['operations'][string]['arguments'],
  given: Arguments,
  positional: readonly string[],
): Arguments | string {
  const accepts = (name: string, value: unknown) => schema.shape[name]?.safeParse(value).success === true;
  const named = Object.fromEntries(
    Object.entries(given).map(([name, value]) => [
      name,
      listReadings(value).find((each) => accepts(name, each)) ?? value,
    ]),
  );
  if (positional.length === 0) return named;
  const [word, ...rest] = positional;
  const free = Object.keys(schema.shape).filter((name) => !Object.hasOwn(named, name));
  const [first] = free;
  if (first === undefined) return `found ${word}, expected no further argument`;
  const values = positional.map((each) => parseValue(each) ?? each);
  const [value] = values;
  if (!accepts(first, value) && accepts(first, values)) return { ...named, [first]: values };
  const text = positional.join(' ');
  if (free.length === 1 && rest.length > 0 && accepts(first, text)) return { ...named, [first]: text };
  // A name may look like a number.
  if (!accepts(first, value) && accepts(first, word)) return nameArguments(schema, { ...named, [first]: word }, rest);
  return nameArguments(schema, { ...named, [free.find((name) => accepts(name, value)) ?? first]: value }, rest);
}
