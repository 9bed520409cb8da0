/** The module `crypto` and its global: randomness from the seed, and the real hashes and ciphers. */
import { borrow, borrowAll } from '../clone.ts';
import { setImmediate } from '../event-loop.ts';
import { type AnyFunction, real } from '../outside.ts';
import { getRandomValues, randomInt, randomUUID } from '../random.ts';
import { makeRefusal, withRefusals } from '../refusals.ts';
import { Buffer } from './buffer.ts';
import { createKeyFunctions } from './keys.ts';

const REFUSED_SUBTLE = 'decrypt deriveBits deriveKey encrypt exportKey generateKey importKey sign verify'.split(' ');

const subtle = {
  ...Object.fromEntries(REFUSED_SUBTLE.map((name) => [name, makeRefusal(`crypto.subtle.${name}`)])),
  async digest(algorithm: string | { name: string }, data: ArrayBuffer | Uint8Array): Promise<ArrayBuffer> {
    const hash = real('crypto').createHash(typeof algorithm === 'string' ? algorithm : algorithm.name);
    return new Uint8Array(hash.update(ArrayBuffer.isView(data) ? data : new Uint8Array(data)).digest()).buffer;
  },
};

export const webcrypto = { getRandomValues, randomUUID, subtle };

/** With a callback as the last argument, the result goes to it in the next turn of the loop. */
function allowCallback<Args extends unknown[]>(compute: (...args: Args) => unknown) {
  return (...args: unknown[]) => {
    const callback = typeof args.at(-1) === 'function' ? (args.pop() as AnyFunction) : null;
    const result = compute(...(args as Args));
    return callback === null ? result : void setImmediate(callback, null, result);
  };
}

function randomFillSync(target: ArrayBuffer | Uint8Array, offset = 0, size?: number): unknown {
  const bytes = ArrayBuffer.isView(target)
    ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
    : new Uint8Array(target);
  const unit = (target as Uint8Array).BYTES_PER_ELEMENT ?? 1;
  getRandomValues(bytes.subarray(offset * unit, size === undefined ? undefined : (offset + size) * unit));
  return target;
}

/** A hash or a cipher, whose methods return bytes of this realm. */
function wrapObject(original: object): object {
  const wrapper: Record<string, unknown> = {};
  const methods = original as Record<string, AnyFunction | undefined>;
  for (const name of ['update', 'digest', 'final', 'copy', 'setAAD', 'getAuthTag', 'setAuthTag', 'setAutoPadding']) {
    wrapper[name] = (...args: unknown[]) => {
      const result = methods[name]!(...args);
      if (result === original) return wrapper;
      if (name === 'copy') return wrapObject(result as object);
      return result instanceof real('buffer').Buffer ? Buffer.from(result) : result;
    };
  }
  return wrapper;
}

export function createCrypto(): object {
  const crypto = real('crypto');
  const factories = (['createHash', 'createHmac', 'createCipheriv', 'createDecipheriv'] as const).map((name) => [
    name,
    (...args: unknown[]) => wrapObject((crypto[name] as AnyFunction)(...args) as object),
  ]);
  return withRefusals('crypto', {
    ...webcrypto,
    ...Object.fromEntries(factories),
    ...borrowAll(crypto, /^(hash|timingSafeEqual|getHashes|getCiphers|(pbkdf2|scrypt|hkdf)Sync)$/),
    ...createKeyFunctions(allowCallback),
    webcrypto,
    pbkdf2: allowCallback(borrow(crypto.pbkdf2Sync)),
    scrypt: allowCallback(borrow(crypto.scryptSync)),
    randomFillSync,
    randomFill: allowCallback(randomFillSync),
    randomBytes: allowCallback((size: number) => getRandomValues(Buffer.alloc(size))),
    randomInt: allowCallback((a: number, b?: number) => (b === undefined ? randomInt(a) : a + randomInt(b - a))),
  });
}
