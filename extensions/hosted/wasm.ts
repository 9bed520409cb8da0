/** The binary format of WebAssembly, as far as the runtimes need it to put limits into a module. */

export const SECTION = { type: 1, import: 2, table: 4, memory: 5, global: 6, export: 7, start: 8, code: 10 };
export const OP = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  branchTable: 0x0e,
  call: 0x10,
  callIndirect: 0x11,
  typedSelect: 0x1c,
  localSet: 0x21,
  globalGet: 0x23,
  globalSet: 0x24,
  const: 0x41,
  constF32: 0x43,
  constF64: 0x44,
  isZero: 0x45,
  lessOrEqual: 0x4c,
  subtract: 0x6b,
  bulkPrefix: 0xfc,
  vectorPrefix: 0xfd,
};
export const [I32, NO_RESULT, MUTABLE] = [0x7f, 0x40, 1];

export const HEADER_BYTES = 8;

/** A section is a count, and then its entries. */
export function appendEntry(section: Uint8Array, entry: readonly number[]): Uint8Array {
  const reader = new Reader(section);
  return Buffer.concat([encodeNumber(reader.readNumber() + 1), section.subarray(reader.at), Uint8Array.from(entry)]);
}

/** In LEB128: seven bits in each byte, the lowest first. */
export function encodeNumber(value: number): Uint8Array {
  return value < 128 ? Uint8Array.of(value) : Uint8Array.of((value & 127) | 128, ...encodeNumber(value >>> 7));
}

export class Reader {
  at = 0;
  private readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  isAtEnd(): boolean {
    return this.at >= this.bytes.length;
  }

  readByte(): number {
    return this.bytes[this.at++];
  }

  readNumber(): number {
    const byte = this.readByte();
    return byte >= 128 ? (byte & 127) + 128 * this.readNumber() : byte;
  }

  /** A length, and then so many bytes. */
  readSized(): Uint8Array {
    const length = this.readNumber();
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }

  /** @returns whether these bytes came next. */
  skip(...expected: readonly number[]): boolean {
    const matches = expected.every((byte, index) => this.bytes[this.at + index] === byte);
    if (matches) this.at += expected.length;
    return matches;
  }
}
