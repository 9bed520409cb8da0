/** Compares old output with new output. Additions are allowed: only what is missing or different counts. */

/** Each difference with its place: `measures.hops.mean: was 3, is 4`. Empty if all that is old still holds. */
export function differences(old: unknown, now: unknown, place = ''): readonly string[] {
  const at = place === '' ? '' : `${place}: `;
  if (isNames(old) && isNames(now)) return old.filter((name) => !now.includes(name)).map((name) => `${at}no ${name}`);
  if (Array.isArray(old) && Array.isArray(now) && old.length !== now.length)
    return [`${at}had ${old.length} entries, has ${now.length}`];
  if (!isObject(old) || !isObject(now) || Array.isArray(old) !== Array.isArray(now))
    return JSON.stringify(old) === JSON.stringify(now)
      ? []
      : [`${at}was ${JSON.stringify(old)}, is ${JSON.stringify(now)}`];
  return Object.entries(old).flatMap(([key, value]) =>
    key in now ? differences(value, now[key], place === '' ? key : `${place}.${key}`) : [`${at}no ${key}`],
  );
}

/** A text with a name and a JSON value in each line, as an object. */
export function tableIn(text: string): Readonly<Record<string, unknown>> {
  const lines = text.trimEnd().split('\n');
  return Object.fromEntries(lines.map((line) => [line.split(' ')[0], JSON.parse(line.slice(line.indexOf(' ')))]));
}

/** An old program's output as it is today: `simulate` counts its 32 messages of 100 bytes. */
export const withCountedBytes = (text: string) => text.replace(/(?<=^simulate .*"bytes":)0/m, '3200');

/** Each path in a value with its type: `operations.[].latency number`. The entries of a list share a path. */
export function typesIn(value: unknown, path = ''): readonly string[] {
  if (!isObject(value)) return [`${path} ${value === null ? 'null' : typeof value}`];
  // The keys of `leftOut` are texts for people.
  const isList = Array.isArray(value) || path.endsWith('leftOut');
  const entries = Object.entries(value).map(([key, each]) => [isList ? '[]' : key, each] as const);
  return [...new Set(entries.flatMap(([key, each]) => typesIn(each, path === '' ? key : `${path}.${key}`)))];
}

/** The paths of the old value that the new one lacks, or has with another type. */
export const missingKeys = (old: unknown, now: unknown) => differences(typesIn(old), typesIn(now));

/** Their order means nothing. An empty list can be anything. */
const isNames = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.length > 0 && value.every((each) => typeof each === 'string');

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;
