/**
 * JSON as programs write it. A double cannot hold a 64-bit integer, so two different ids could look
 * equal after `JSON.parse`. Such integers are kept as marked strings, and written back as numbers.
 */

import { toCanonicalJson } from '../../sim/engine/effect-hash.ts';

export type JsonObject = Readonly<Record<string, unknown>>;

const MARK = 'integer:';
const STRING_OR_NUMBER = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;
const MARKED = /"integer:(-?\d{16,})"/g;

/** The value of a JSON text; undefined if it is invalid. @param isExact which long integers stay numbers. */
export function parseJson(text: string, isExact: (value: number) => boolean = Number.isSafeInteger): unknown {
  const mark = (token: string) => (/^-?\d{16,}$/.test(token) && !isExact(Number(token)) ? `"${MARK}${token}"` : token);
  try {
    return JSON.parse(/\d{16}/.test(text) ? text.replace(STRING_OR_NUMBER, mark) : text);
  } catch {
    return undefined;
  }
}

export function formatJson(value: unknown): string {
  return unmark(JSON.stringify(value ?? null));
}

/** A text that is the same for equal values, whatever the order of their keys. */
export function canonicalJson(value: unknown): string {
  return isObject(value) || Array.isArray(value) ? unmark(toCanonicalJson(value)) : formatJson(value);
}

const unmark = (json: string) => (json.includes(MARK) ? json.replace(MARKED, '$1') : json);

export function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

const MAX_SHOWN = 160;

/** The beginning of a text, for people. */
export function clip(text: string): string {
  return text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN - 1)}…` : text;
}

/** A type and the other fields of a body, for people: `cas key=3 from=1 to=2`. */
export function formatBody(type: string, fields: JsonObject): string {
  return clip([type, ...Object.entries(fields).map(([key, value]) => `${key}=${formatJson(value)}`)].join(' '));
}
