// Values in transcripts: JSON without needless quotes, and with the `kind` of an object before it.
// `found {owner: 32, via: index {}}` is `{ kind: 'found', owner: 32, via: { kind: 'index' } }`.

export type Fields = Readonly<Record<string, unknown>>;

const TOKEN = /"(?:[^"\\]|\\.)*"|[{}[\]:,]|(?:[^\s{}[\]:,"]|:(?=[\w/]))+/g;
const WORD = /^[\w#](?:[\w#./;-]|:(?=[\w/]))*$/;
const SCALAR = /^(?:".*"|-?\d+(?:\.\d+)?(?:e-\d+)?|true|false|null)$/;

/**
 * Reads all values of a text.
 * @param defaults for each kind, the fields that the text may leave out.
 */
export function parseValues(text: string, defaults: Readonly<Record<string, Fields>> = {}): unknown[] {
  const tokens = [...(text.match(TOKEN) ?? [])];
  const values: unknown[] = [];
  while (tokens.length > 0) values.push(readValue());
  return values;

  function readValue(): unknown {
    const token = tokens.shift();
    if (token === '[') return readUntil(']', readValue);
    if (token === '{') return Object.fromEntries(readUntil('}', readField));
    if (token === undefined || /^[}\]:,]$/.test(token)) throw new Error(`expected a value, found ${token}`);
    if (tokens[0] === '{') return merge({ kind: token, ...defaults[token] }, readValue());
    return SCALAR.test(token) ? JSON.parse(token) : token;
  }

  function readField(): [string, unknown] {
    const key = String(readValue());
    if (tokens.shift() !== ':') throw new Error(`expected a colon after ${key}`);
    return [key, readValue()];
  }

  function readUntil<T>(end: string, readItem: () => T): T[] {
    const items: T[] = [];
    while (tokens[0] !== end) {
      items.push(readItem());
      if (tokens[0] === ',') tokens.shift();
    }
    tokens.shift();
    return items;
  }
}

/** A value on one line. Fields that are null, false or an empty list are left out. */
export function formatValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (typeof value === 'string') return WORD.test(value) ? value : JSON.stringify(value);
  if (!isObject(value)) return String(value);
  const { kind = '', ...fields } = value;
  const shown = Object.entries(fields).filter(([, field]) => !isEmpty(field));
  return shown.length === 0 && kind !== '' ? String(kind) : `${kind} ${formatFields(shown)}`.trimStart();
}

export function formatFields(fields: readonly (readonly [string, unknown])[]): string {
  return `{${fields.map(([key, value]) => `${key}: ${formatValue(value)}`).join(', ')}}`;
}

/** `base` with the fields of `changes`, also in nested objects. An object with a kind replaces the old one. */
export function merge<T>(base: T, changes: unknown): T {
  if (!isObject(base) || !isObject(changes) || 'kind' in changes) return changes as T;
  const merged = Object.entries(changes).map(([key, value]) => [key, merge(base[key], value)]);
  return { ...base, ...Object.fromEntries(merged) };
}

function isEmpty(value: unknown): boolean {
  return value === null || value === false || (Array.isArray(value) && value.length === 0);
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
