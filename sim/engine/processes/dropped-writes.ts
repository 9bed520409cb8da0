/**
 * Outside strict mode, JavaScript drops an assignment to a frozen object without an error, so a run
 * would test other code than the user wrote. Only a proxy sees such an assignment. But a proxy has
 * another identity and cannot be cloned, so no result may come from one: the function is called an
 * extra time, on proxies of copies, and only its first write counts.
 */

/** Gives a value's stand-in, which notes each write to a part that is frozen in the original. */
export type Watch = <T>(value: T) => T;

/** @throws TypeError, as strict code would, if `call` writes to a frozen part of what it has given to `watch`. */
export function throwAtDroppedWrite(call: (watch: Watch) => unknown): void {
  const watcher = new WriteWatcher();
  try {
    const result = call((value) => watcher.watch(value));
    if (result instanceof Promise) result.catch(() => {});
  } catch {
    // If the exception is not due to a proxy, the real call meets it too.
  }
  watcher.isOver = true;
  if (watcher.firstWrite !== null) throw watcher.firstWrite;
}

class WriteWatcher {
  firstWrite: TypeError | null = null;
  /** The code may have kept a stand-in, as in a cache. The engine can then freeze it, which is no write. */
  isOver = false;
  /** An object has one stand-in, because code may compare identities. */
  private readonly standIns = new Map<object, object>();

  watch<T>(value: T): T {
    if (typeof value !== 'object' || value === null) return value;
    if (!this.standIns.has(value)) this.standIns.set(value, this.createStandIn(value));
    return this.standIns.get(value) as T;
  }

  /** The methods of these classes refuse a proxy. A frozen one is locked, which any code notices. */
  private createStandIn(value: object): object {
    if (value instanceof Map) return new Map([...value].map(([key, part]) => [this.watch(key), this.watch(part)]));
    if (value instanceof Set) return new Set([...value].map((part) => this.watch(part)));
    if (ArrayBuffer.isView(value)) return 'slice' in value ? (value as Uint8Array).map((each) => each) : {};
    // biome-ignore lint/style/noRestrictedGlobals: this reads no clock
    if (value instanceof Date) return new Date(value);
    return this.createProxy(value);
  }

  private createProxy(value: object): object {
    const copy = Array.isArray(value) ? [...value] : Object.setPrototypeOf({ ...value }, Object.getPrototypeOf(value));
    const noteWrite = (what: string, key: PropertyKey) => {
      if (this.isOver || !Object.isFrozen(value)) return;
      this.firstWrite ??= new TypeError(`Cannot ${what} property '${String(key)}' of a read only object`);
      throw this.firstWrite;
    };
    return new Proxy(copy, {
      // What the code has written itself into a part that is not frozen is its own.
      get: (_, key, proxy) => {
        const part = Reflect.get(copy, key, proxy);
        return !this.isOver && Object.hasOwn(value, key) && part === Reflect.get(value, key) ? this.watch(part) : part;
      },
      // An assignment ends in this trap too.
      defineProperty(_, key, descriptor) {
        noteWrite(key in copy ? 'assign to' : 'add', key);
        return Reflect.defineProperty(copy, key, descriptor);
      },
      deleteProperty(_, key) {
        if (Object.hasOwn(copy, key)) noteWrite('delete', key);
        return Reflect.deleteProperty(copy, key);
      },
    });
  }
}
