/**
 * A shallow copy of a plain object that calls `onRead` whenever a field is read; any other value
 * itself. It has accessors, because `structuredClone` refuses a proxy.
 */
export function watchReads<T>(value: T, onRead: () => void): T {
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
  const fields = new Map(Object.entries(value));
  const copy = {};
  for (const key of fields.keys())
    Object.defineProperty(copy, key, {
      enumerable: true,
      configurable: true,
      get() {
        onRead();
        return fields.get(key);
      },
      set: (next) => void fields.set(key, next),
    });
  return copy as T;
}
