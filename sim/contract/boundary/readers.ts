/**
 * Small parsers for the values of a user's code, whose types nothing has checked. A reader returns
 * a valid value unchanged, and converts one with an obvious meaning. For any other value it reports
 * a mismatch, and returns `INVALID`, which the nearest `optional` or `list` leaves out.
 */

export const INVALID = Symbol('invalid');

export type Reader = (value: unknown, reading: Reading) => unknown;

/** A value that is not what the contract expects. */
export interface Mismatch {
  /** Such as `marks[2].note`; empty for the whole value. */
  readonly path: string;
  readonly found: string;
  readonly expected: string;
  /** To go on would change the run, and not only a text, a scene or a metric. So a strict run ends. */
  changesRun?: true;
}

/** The position in the value that is being read, and the mismatches so far. */
export class Reading {
  readonly keys: (string | number)[] = [];
  readonly mismatches: Mismatch[] = [];
  /** The object that has the current value. */
  owner: object = {};
  /** For the result of a function: the arguments of its call. */
  args: readonly unknown[] = [];

  get path(): string {
    return this.keys.map(formatPathKey).join('');
  }

  reject(value: unknown, expected: string): typeof INVALID {
    this.mismatches.push({ path: this.path, found: formatFound(value), expected });
    return INVALID;
  }

  readPart(owner: object, key: string | number, value: unknown, read: Reader): unknown {
    this.owner = owner;
    this.keys.push(key);
    const result = read(value, this);
    this.keys.pop();
    return result;
  }
}

function formatPathKey(key: string | number, index: number): string {
  if (typeof key === 'number') return `[${key}]`;
  return index === 0 ? key : `.${key}`;
}

const MAX_FOUND_LENGTH = 40;
const MAX_FOUND_PARTS = 4;

/** Any value in a few words, for a message. @param depth how many levels of lists and objects to show. */
export function formatFound(value: unknown, depth = 2): string {
  if (value instanceof Promise) return 'a promise';
  if (typeof value === 'function') return 'a function';
  if (typeof value === 'string') return JSON.stringify(value.slice(0, MAX_FOUND_LENGTH));
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value !== 'object' || value === null) return String(value);
  const isList = Array.isArray(value);
  if (!isList && !isPlain(value)) return `an instance of ${value.constructor?.name}`;
  const entries = Object.entries(isList ? value.slice(0, MAX_FOUND_PARTS + 1) : value);
  const parts = entries
    .slice(0, depth === 0 ? 0 : MAX_FOUND_PARTS)
    .map(([key, part]) => `${isList ? '' : `${key}: `}${formatFound(part, depth - 1)}`);
  const contents = [...parts, ...(parts.length < entries.length ? ['…'] : [])].join(', ');
  return isList ? `[${contents}]` : `{${contents}}`;
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Promise);
}

export const isPlain = (value: object) => [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** A number, or a text that is one, such as the result of `toFixed` or a key of an object. */
export function toNumber(value: unknown): number | undefined {
  if (typeof value === 'number') return value;
  const isNumeric = typeof value === 'bigint' || (typeof value === 'string' && /^-?\d+(\.\d+)?$/.test(value));
  return isNumeric ? Number(value) : undefined;
}

// --- Single values ---

export const anything: Reader = (value, reading) =>
  value instanceof Promise ? reading.reject(value, 'a value: the function cannot be async') : value;

export const text: Reader = (value, reading) => {
  if (typeof value === 'string') return value;
  return ['number', 'bigint', 'boolean'].includes(typeof value) ? String(value) : reading.reject(value, 'a string');
};

export function numberThat(expected: string, test: (value: number, reading: Reading) => boolean): Reader {
  return (value, reading) => {
    const number = toNumber(value);
    return number !== undefined && test(number, reading) ? number : reading.reject(value, expected);
  };
}

export const number = numberThat('a number', () => true);
export const finite = numberThat('a finite number', Number.isFinite);
export const integer = numberThat('a whole number', Number.isInteger);

export function oneOf(...known: readonly unknown[]): Reader {
  return (value, reading) => (known.includes(value) ? value : reading.reject(value, `one of: ${known.join(', ')}`));
}

// --- What a mismatch leads to ---

/** Null and undefined are valid too. */
export const maybe =
  (read: Reader): Reader =>
  (value, reading) =>
    value === null || value === undefined ? value : read(value, reading);

/** A missing value gets the default silently, and an invalid one with a mismatch. */
export const optional =
  (read: Reader, standard?: unknown): Reader =>
  (value, reading) => {
    const result = value === null || value === undefined ? INVALID : read(value, reading);
    return result === INVALID ? standard : result;
  };

/** An invalid value is replaced. */
export const orElse =
  (read: Reader, standard: unknown): Reader =>
  (value, reading) => {
    const result = read(value, reading);
    return result === INVALID ? standard : result;
  };

/** Only reports a mismatch. The run goes on with the value as it is. */
export const tolerated =
  (read: Reader): Reader =>
  (value, reading) => {
    read(value, reading);
    return value;
  };

/** Each mismatch in this value changes the run. */
export const vital =
  (read: Reader): Reader =>
  (value, reading) => {
    const { mismatches } = reading;
    const before = mismatches.length;
    const result = read(value, reading);
    for (let i = before; i < mismatches.length; i++) mismatches[i].changesRun = true;
    return result;
  };

/** For a function whose result is only passed on, or taken as true or false. */
export const unchecked = tolerated(anything);

/** Also accepts a short form of this type, such as a text for `{ text }`. */
export function shortForm<T>(
  type: 'string' | 'number' | 'function',
  expand: (short: T) => unknown,
  read: Reader,
): Reader {
  return (value, reading) => read(typeof value === type ? expand(value as T) : value, reading);
}

// --- Lists and objects. Each is copied only if a part of it changes. ---

/** Leaves out invalid items. */
export function list(read: Reader, expected = 'a list'): Reader {
  return (value, reading) => {
    if (!Array.isArray(value)) return reading.reject(value, expected);
    let items = value;
    for (let i = 0; i < value.length; i++) {
      const item = reading.readPart(value, i, value[i], read);
      if (Object.is(item, value[i])) continue;
      if (items === value) items = [...value];
      items[i] = item;
    }
    return items === value ? value : items.filter((item) => item !== INVALID);
  };
}

/** Invalid if any item is. */
export function wholeList(read: Reader, expected = 'a list'): Reader {
  const readList = list(read, expected);
  return (value, reading) => {
    const items = readList(value, reading);
    return items !== INVALID && (items as unknown[]).length < (value as unknown[]).length ? INVALID : items;
  };
}

/** Invalid if one of these fields is. Other fields stay as they are. */
export function object(fields: Readonly<Record<string, Reader>>, expected = 'an object'): Reader {
  const entries = Object.entries(fields);
  return (value, reading) => (isRecord(value) ? readFields(value, entries, reading) : reading.reject(value, expected));
}

/** An object with any keys. Leaves out invalid entries. */
export function record(read: Reader): Reader {
  const readEntry = optional(read);
  return (value, reading) => {
    if (!isRecord(value)) return reading.reject(value, 'an object with a key for each name');
    const entries = Object.keys(value).map((key) => [key, readEntry] as const);
    return readFields(value, entries, reading);
  };
}

function readFields(value: Record<string, unknown>, fields: readonly (readonly [string, Reader])[], reading: Reading) {
  let result = value;
  for (const [key, read] of fields) {
    const found = value[key];
    const field = reading.readPart(value, key, found, read);
    if (field === INVALID) return INVALID;
    // A key with the value undefined would hide a default in a spread.
    if (field === undefined ? !Object.hasOwn(value, key) : Object.is(field, found)) continue;
    if (result === value) result = isPlain(value) ? { ...value } : copyInstance(value);
    if (field === undefined) delete result[key];
    else result[key] = field;
  }
  return result;
}

/** Its methods and getters may use private fields, which only the original has. */
function copyInstance(instance: Record<string, unknown>): Record<string, unknown> {
  const copy = { ...instance };
  for (let type = Object.getPrototypeOf(instance); type !== null && type !== Object.prototype;) {
    for (const key of Object.getOwnPropertyNames(type)) if (key !== 'constructor') copy[key] = instance[key];
    type = Object.getPrototypeOf(type);
  }
  return copy;
}
