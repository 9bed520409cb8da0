/** Estimates the memory that a value holds beyond what it shares with a later version of it. */

/** Roughly what V8 needs for an object, and for each of its fields or items. */
const OBJECT_BYTES = 24;
const SLOT_BYTES = 8;
/** Of a longer list, only about this many changed items are measured. They stand for the others. */
const SAMPLE = 8;
/** A user's state may be a long chain of objects. */
const MAX_DEPTH = 32;

/** Parts are shared if they are the same object in the same place. So a list that has shifted counts too much. */
export function estimateOwnBytes(value: unknown, later: unknown): number {
  const seen = new Set<object>();
  const measure = (own: unknown, other: unknown, depth: number): number => {
    if (!isObject(own) || own === other || seen.has(own) || depth > MAX_DEPTH) return 0;
    seen.add(own);
    if (ArrayBuffer.isView(own) || own instanceof ArrayBuffer) return own.byteLength;
    const [parts, others] = [listParts(own), isObject(other) ? listParts(other) : []];
    const changed = [...parts.keys()].filter((index) => isObject(parts[index]) && parts[index] !== others[index]);
    // The fields of a record differ too much to stand for each other.
    const stride = Symbol.iterator in own ? Math.ceil(changed.length / SAMPLE) : 1;
    const sample = changed.filter((_, index) => index % stride === 0);
    const bytes = sample.reduce((sum, index) => sum + measure(parts[index], others[index], depth + 1), 0);
    return OBJECT_BYTES + SLOT_BYTES * parts.length + (bytes * changed.length) / Math.max(1, sample.length);
  };
  return measure(value, later, 0);
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

function listParts(value: object): readonly unknown[] {
  if (Array.isArray(value)) return value;
  if (ArrayBuffer.isView(value)) return [];
  return value instanceof Map || value instanceof Set ? [...value.values()] : Object.values(value);
}
