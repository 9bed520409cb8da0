// Counts work without a clock: which fields of a value some code reads.

/** The same value, and the names of the fields that are read from now on. */
export function watched<T extends object>(target: T): { readonly value: T; readonly reads: string[] } {
  const reads: string[] = [];
  const value = new Proxy(target, {
    get(own, key) {
      reads.push(String(key));
      return Reflect.get(own, key);
    },
  });
  return { value, reads };
}
