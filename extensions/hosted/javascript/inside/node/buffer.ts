/**
 * `Buffer`, as a `Uint8Array` of this realm with the methods of the real one, which work on any
 * array of bytes. New memory is always zero.
 */
import { withOwnErrors } from '../foreign-errors.ts';
import { real } from '../outside.ts';

const RealBuffer = real('buffer').Buffer;
const { isAnyArrayBuffer } = real('util').types;

class Bytes extends Uint8Array {
  /** Unlike that of other arrays, it shares the memory. */
  override slice(start?: number, end?: number) {
    return this.subarray(start, end);
  }

  get parent() {
    return this.buffer;
  }

  get offset() {
    return this.byteOffset;
  }

  toJSON() {
    return { type: 'Buffer', data: Array.from(this) };
  }
}

const from = withOwnErrors((value: unknown, encodingOrOffset?: unknown, length?: number): Uint8Array => {
  const bytes = RealBuffer.from(value as ArrayBuffer, encodingOrOffset as number, length);
  return isAnyArrayBuffer(value) ? new Bytes(bytes.buffer, bytes.byteOffset, bytes.length) : new Bytes(bytes);
});

const alloc = withOwnErrors((size: number, fill?: string, encoding?: BufferEncoding): Uint8Array => {
  const isSimple = fill === undefined && typeof size === 'number' && size === size >>> 0;
  return isSimple ? new Bytes(size) : new Bytes(RealBuffer.alloc(size, fill, encoding));
});

/** Old packages call it, with or without `new`. */
function OwnBuffer(value: unknown, encodingOrOffset?: unknown, length?: number): Uint8Array {
  return typeof value === 'number' ? alloc(value) : from(value, encodingOrOffset, length);
}

for (const key of Reflect.ownKeys(RealBuffer.prototype)) {
  // The real methods that return a new object are left out.
  if (key === 'subarray' || Object.hasOwn(Bytes.prototype, key)) continue;
  const { value } = Object.getOwnPropertyDescriptor(RealBuffer.prototype, key)!;
  Reflect.set(Bytes.prototype, key, typeof value === 'function' ? withOwnErrors(value) : value);
}
Object.defineProperties(OwnBuffer, { name: { value: 'Buffer' }, [Symbol.species]: { value: Bytes } });
Object.setPrototypeOf(OwnBuffer, Uint8Array);
Bytes.prototype.constructor = OwnBuffer;

export const Buffer = Object.assign(OwnBuffer, {
  prototype: Bytes.prototype,
  from,
  alloc,
  allocUnsafe: alloc,
  allocUnsafeSlow: alloc,
  of: (...bytes: number[]) => new Bytes(bytes),
  concat: withOwnErrors((list: readonly Uint8Array[], length?: number) => new Bytes(RealBuffer.concat(list, length))),
  copyBytesFrom: withOwnErrors((...args: [Uint8Array]) => new Bytes(RealBuffer.copyBytesFrom(...args))),
  poolSize: 8192,
  isBuffer: (value: unknown) => value instanceof Bytes,
  isEncoding: withOwnErrors(RealBuffer.isEncoding),
  byteLength: withOwnErrors(RealBuffer.byteLength),
  stringLength: withOwnErrors((...args: unknown[]) => Reflect.get(RealBuffer, 'stringLength')(...args)),
  compare: withOwnErrors(RealBuffer.compare),
}) as unknown as typeof RealBuffer;
