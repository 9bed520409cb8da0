/** Its constructor returns another object, so a subclass adds its private fields to that one. */
class FieldCarrier {
  constructor(value: object) {
    // biome-ignore lint/correctness/noConstructorReturn: that is its purpose
    return value;
  }
}

/**
 * Marks objects that are serializable and deeply frozen, which `Object.isFrozen` cannot tell. A
 * private field is invisible to other code. A WeakSet for all objects took a third of a hunt's
 * time.
 */
class FrozenMarker extends FieldCarrier {
  #isPlain = true;
  /**
   * Objects that were already frozen: some JavaScript engines cannot add a private field to them.
   */
  private static readonly others = new WeakSet<object>();

  static has(value: object): boolean {
    return #isPlain in value ? value.#isPlain : !Object.isExtensible(value) && FrozenMarker.others.has(value);
  }

  static set(value: object, isPlain: boolean): void {
    if (Object.isExtensible(value)) new FrozenMarker(value);
    else if (#isPlain in value) value.#isPlain = isPlain;
    else if (isPlain) FrozenMarker.others.add(value);
    else FrozenMarker.others.delete(value);
  }
}

/** Freezes a value and all its parts, so that a machine that changes it throws. */
export function deepFreeze<T>(value: T): T {
  freezeAndCheck(value);
  return value;
}

/**
 * Freezes a value and all its parts. Skips known parts, since states share most of them.
 * @returns the path of the first part that is not plain data (`.seen is a Map`), or null.
 */
export function freezeAndCheck(value: unknown): string | null {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return null;
  if (typeof value === 'number') return Number.isFinite(value) ? null : ` is ${value}`;
  if (typeof value === 'object') return FrozenMarker.has(value) ? null : freezeObject(value);
  return value === undefined ? ' is undefined' : ` is a ${typeof value}`;
}

function freezeObject(value: object): string | null {
  if (ArrayBuffer.isView(value)) return ` is a ${value.constructor.name}`;
  // Added before its parts, which may refer to it.
  FrozenMarker.set(value, true);
  Object.freeze(value);
  let found = describeClass(value);
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) {
      const inner = freezeAndCheck(value[i]);
      if (inner !== null) found ??= `[${i}]${inner}`;
    }
  } else {
    for (const key of Object.keys(value)) {
      const inner = freezeAndCheck((value as Record<string, unknown>)[key]);
      if (inner !== null) found ??= `.${key}${inner}`;
    }
  }
  if (found !== null) FrozenMarker.set(value, false);
  return found;
}

function describeClass(value: object): string | null {
  const prototype = Object.getPrototypeOf(value);
  const isPlain = prototype === Object.prototype || prototype === Array.prototype || prototype === null;
  return isPlain ? null : ` is a ${prototype.constructor?.name ?? 'class instance'}`;
}
