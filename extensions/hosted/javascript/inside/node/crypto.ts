/** The module `crypto` and its global: randomness from the seed, and the real hashes and ciphers. */

import { borrow, borrowAll } from '../clone.ts';
import { setImmediate } from '../event-loop.ts';
import { type AnyFunction, real } from '../outside.ts';
import { getRandomValues, randomInt, randomUUID } from '../random.ts';
import { makeRefusals, withRefusals } from '../refusals.ts';
import { DOMException } from '../web/exception.ts';
import { Buffer } from './buffer.ts';
import { createRangeError, createTypeError, requireInteger, requireType } from './errors.ts';
import { wrapObject } from './hashes.ts';
import { createKeyFunctions } from './keys.ts';

const REFUSED_SUBTLE = `decapsulateBits decapsulateKey decrypt deriveBits deriveKey encapsulateBits encapsulateKey encrypt
  exportKey generateKey getPublicKey importKey sign unwrapKey verify wrapKey`;

const subtle = {
  ...makeRefusals('crypto.subtle', REFUSED_SUBTLE),
  async digest(algorithm: string | { name: string }, data: ArrayBuffer | Uint8Array): Promise<ArrayBuffer> {
    const bytes = viewBytes('data', data);
    const name = typeof algorithm === 'string' ? algorithm : algorithm.name;
    if (!/^SHA(-1|3?-(256|384|512))$/i.test(name))
      throw new DOMException(`${name} is no known hash`, 'NotSupportedError');
    return new Uint8Array(real('crypto').createHash(name).update(bytes).digest()).buffer;
  },
};

function viewBytes(name: string, data: unknown): Uint8Array {
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  if (real('util').types.isAnyArrayBuffer(data)) return new Uint8Array(data);
  throw createTypeError(name, 'an ArrayBuffer or a view of one', data);
}

function fillIntegers(array: Uint8Array): Uint8Array {
  if (!ArrayBuffer.isView(array)) throw createTypeError('array', 'a view of an ArrayBuffer', array);
  if (!/int/i.test(array[Symbol.toStringTag]))
    throw new DOMException('getRandomValues needs a typed array of integers', 'TypeMismatchError');
  if (array.byteLength > 65_536)
    throw new DOMException('getRandomValues fills at most 65,536 bytes', 'QuotaExceededError');
  return getRandomValues(array);
}

export const webcrypto = { getRandomValues: fillIntegers, randomUUID, subtle };

/** With a callback as the last argument, the result goes to it in the next turn of the loop. */
function allowCallback<Args extends unknown[]>(compute: (...args: Args) => unknown) {
  return (...args: unknown[]) => {
    const callback = typeof args.at(-1) === 'function' ? (args.pop() as AnyFunction) : null;
    const result = compute(...(args as Args));
    return callback === null ? result : void setImmediate(callback, null, result);
  };
}

function requireCallback<Args extends unknown[]>(compute: (...args: Args) => unknown) {
  return (...args: unknown[]) => {
    requireType('callback', args.at(-1), 'function');
    allowCallback(compute)(...args);
  };
}

/** It need not be an integer. */
function checkSize(name: string, size: number, max = 0x7fff_ffff): number {
  requireType(name, size, 'number');
  if (!(size >= 0 && size <= max)) throw createRangeError(name, `from 0 to ${max}`, size);
  return size;
}

function randomFillSync(target: ArrayBuffer | Uint8Array, offset = 0, size?: number): unknown {
  const bytes = viewBytes('buffer', target);
  const unit = (target as Uint8Array).BYTES_PER_ELEMENT ?? 1;
  const rest = bytes.subarray(unit * checkSize('offset', offset, bytes.length / unit));
  getRandomValues(size === undefined ? rest : rest.subarray(0, unit * checkSize('size', size, rest.length / unit)));
  return target;
}

function drawInteger(first: number, second?: number): number {
  const [min, max] = second === undefined ? [0, first] : [first, second];
  for (const [name, bound] of Object.entries({ min, max }))
    if (!Number.isSafeInteger(bound)) throw createTypeError(name, 'a safe integer', bound);
  requireInteger('max - min', max - min, 1, 0xffff_ffff_ffff);
  return min + randomInt(max - min);
}

export function createCrypto(): object {
  const crypto = real('crypto');
  const factories = (['createHash', 'createHmac', 'createCipheriv', 'createDecipheriv'] as const).map((name) => [
    name,
    borrow((...args: unknown[]) => wrapObject((crypto[name] as AnyFunction)(...args) as object)),
  ]);
  return withRefusals('crypto', {
    ...webcrypto,
    ...Object.fromEntries(factories),
    ...borrowAll(crypto, /^(hash|timingSafeEqual|getHashes|getCiphers|getCipherInfo|(pbkdf2|scrypt|hkdf)Sync)$/),
    ...createKeyFunctions(allowCallback),
    webcrypto,
    fips: 0,
    pbkdf2: requireCallback(borrow(crypto.pbkdf2Sync)),
    scrypt: requireCallback(borrow(crypto.scryptSync)),
    hkdf: requireCallback(borrow(crypto.hkdfSync)),
    randomFillSync,
    randomFill: requireCallback(randomFillSync),
    randomBytes: allowCallback((size: number) => getRandomValues(Buffer.alloc(checkSize('size', size)))),
    randomInt: allowCallback(drawInteger),
  });
}
