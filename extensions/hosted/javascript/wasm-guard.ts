/**
 * Puts a counter at the head of each loop and function of a WebAssembly module, as
 * `load/instrument.ts` does for JavaScript. When the counter runs out, the module calls the realm's
 * guard, so that a step needs no watchdog thread.
 *
 * An imported guard would shift the index of every function. So the module exports a new table,
 * into which the realm puts the guard, and it exports its start function instead of running it.
 */
import { appendEntry, encodeNumber, HEADER_BYTES, I32, MUTABLE, NO_RESULT, OP, Reader, SECTION } from '../wasm.ts';
import { WASM_EXPORTS } from './boundary.ts';

/** As an operand, it is signed: so its last byte in LEB128 must be below 64. */
const TURNS_BETWEEN_CHECKS = 20_000;

const KIND = { function: 0, table: 1, memory: 2, global: 3 };
const [FUNCTION_TYPE, FUNCTION_REFERENCE] = [0x60, 0x70];
/** The ids of the sections, in the order that a module must have. */
const SECTION_ORDER = [1, 2, 3, 4, 5, 13, 6, 7, 8, 9, 12, 10, 11];

class UnknownFeature extends Error {}

/**
 * @param wasm a valid module.
 * @returns null if it has more than version 2.0 of the standard, such as threads or exceptions.
 */
export function guardWebAssembly(wasm: Uint8Array): Uint8Array | null {
  const sections = new Map<number, Uint8Array>();
  const custom: Uint8Array[] = [];
  const encodeSection = (id: number, content?: Uint8Array) =>
    content ? [Uint8Array.of(id), encodeNumber(content.length), content] : [];
  for (const reader = new Reader(wasm.subarray(HEADER_BYTES)); !reader.isAtEnd();) {
    const [id, content] = [reader.readNumber(), reader.readSized()];
    if (SECTION_ORDER.includes(id)) sections.set(id, content);
    else custom.push(...encodeSection(id, content));
  }
  try {
    addGuard(sections);
  } catch (error) {
    if (error instanceof UnknownFeature) return null;
    throw error;
  }
  const ordered = SECTION_ORDER.flatMap((id) => encodeSection(id, sections.get(id)));
  return Buffer.concat([wasm.subarray(0, HEADER_BYTES), ...ordered, ...custom]);
}

function addGuard(sections: Map<number, Uint8Array>): void {
  const get = (id: number) => sections.get(id) ?? Uint8Array.of(0);
  /** @returns the encoded index of the new entry. */
  const append = (id: number, entry: readonly number[], imported = 0) => {
    const index = imported + new Reader(get(id)).readNumber();
    sections.set(id, appendEntry(get(id), entry));
    return encodeNumber(index);
  };
  const addExport = (name: string, kind: number, index: Uint8Array) =>
    append(SECTION.export, [name.length, ...Buffer.from(name), kind, ...index]);
  requireFunctionTypes(new Reader(get(SECTION.type)));
  const imported = countImports(new Reader(get(SECTION.import)));
  const full = [OP.const, ...encodeNumber(TURNS_BETWEEN_CHECKS)];
  const type = append(SECTION.type, [FUNCTION_TYPE, 0, 0]);
  const table = append(SECTION.table, [FUNCTION_REFERENCE, 0, 1], imported[KIND.table]);
  const counter = append(SECTION.global, [I32, MUTABLE, ...full, OP.end], imported[KIND.global]);
  addExport(WASM_EXPORTS.table, KIND.table, table);
  if (sections.has(SECTION.start)) addExport(WASM_EXPORTS.start, KIND.function, get(SECTION.start));
  sections.delete(SECTION.start);
  const countDown = Uint8Array.of(
    ...[OP.globalGet, ...counter, OP.isZero, OP.if, NO_RESULT],
    ...[OP.const, 0, OP.callIndirect, ...type, ...table, ...full, OP.globalSet, ...counter, OP.end],
    ...[OP.globalGet, ...counter, OP.const, 1, OP.subtract, OP.globalSet, ...counter],
  );
  sections.set(SECTION.code, instrumentCode(new Reader(get(SECTION.code)), countDown));
}

/** With a group of recursive types, the count of entries would not be the next index. */
function requireFunctionTypes(reader: Reader): void {
  for (let count = reader.readNumber(); count > 0; count--) {
    if (!reader.skip(FUNCTION_TYPE)) throw new UnknownFeature();
    skipTypes(reader);
    skipTypes(reader);
  }
}

/** @returns for each kind, how many there are. */
function countImports(reader: Reader): number[] {
  const counts = [0, 0, 0, 0];
  for (let count = reader.readNumber(); count > 0; count--) {
    const [, , kind] = [reader.readSized(), reader.readSized(), reader.readNumber()];
    if (kind > KIND.global) throw new UnknownFeature();
    counts[kind]++;
    if (kind === KIND.table || kind === KIND.global) skipType(reader);
    const hasLimits = kind === KIND.table || kind === KIND.memory;
    skipNumbers(reader, hasLimits ? 1 + (reader.readNumber() & 1) : 1);
  }
  return counts;
}

function instrumentCode(reader: Reader, countDown: Uint8Array): Uint8Array {
  const parts = [encodeNumber(reader.readNumber())];
  while (!reader.isAtEnd()) {
    const body = reader.readSized();
    const heads = findHeads(new Reader(body));
    parts.push(encodeNumber(body.length + heads.length * countDown.length), body.subarray(0, heads[0]));
    for (const [index, head] of heads.entries()) parts.push(countDown, body.subarray(head, heads[index + 1]));
  }
  return Buffer.concat(parts);
}

/** The offsets that need a counter. A function that calls none cannot recurse, and needs none of its own. */
function findHeads(reader: Reader): number[] {
  for (let locals = reader.readNumber(); locals > 0; locals--) {
    reader.readNumber();
    skipType(reader);
  }
  const heads = [reader.at];
  let calls = false;
  while (!reader.isAtEnd()) {
    const opcode = reader.readByte();
    skipOperands(reader, opcode);
    if (opcode === OP.loop) heads.push(reader.at);
    calls ||= opcode === OP.call || opcode === OP.callIndirect;
  }
  return calls ? heads : heads.slice(1);
}

const isIn = (opcode: number, first: number, last: number) => opcode >= first && opcode <= last;

/** WebAssembly Core Specification 2.0, section 5.4. */
function skipOperands(reader: Reader, opcode: number): void {
  if (isIn(opcode, 0x45, 0xc4) || WITHOUT_OPERAND.has(opcode)) return;
  if (isIn(opcode, 0x20, 0x26) || WITH_ONE_NUMBER.has(opcode)) reader.readNumber();
  else if (isIn(opcode, 0x28, 0x3e)) skipAddress(reader);
  else if (isIn(opcode, OP.block, OP.if)) skipType(reader);
  else if (opcode === OP.callIndirect) skipNumbers(reader, 2);
  else if (opcode === OP.branchTable) skipNumbers(reader, reader.readNumber() + 1);
  else if (opcode === OP.typedSelect) skipTypes(reader);
  else if (opcode === OP.constF32) reader.at += 4;
  else if (opcode === OP.constF64) reader.at += 8;
  else if (opcode === OP.bulkPrefix) skipNumbers(reader, BULK_OPERANDS[reader.readNumber()]);
  else if (opcode === OP.vectorPrefix) skipVectorOperands(reader, reader.readNumber());
  else throw new UnknownFeature();
}

/** Besides arithmetic: unreachable, nop, else, end, return, drop, select, ref.is_null. */
const WITHOUT_OPERAND = new Set([0x00, 0x01, 0x05, 0x0b, 0x0f, 0x1a, 0x1b, 0xd1]);
/** Besides variables and tables: br, br_if, call, memory.size and grow, integers, ref.null and func. */
const WITH_ONE_NUMBER = new Set([0x0c, 0x0d, 0x10, 0x3f, 0x40, 0x41, 0x42, 0xd0, 0xd2]);
/** Eight conversions, then from memory.init to table.fill. */
const BULK_OPERANDS = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1];

/** Loads and stores have an address, constants and shuffles 16 bytes, and some have a lane. */
function skipVectorOperands(reader: Reader, opcode: number): void {
  if (opcode > 255) throw new UnknownFeature();
  if (opcode <= 11 || isIn(opcode, 84, 93)) skipAddress(reader);
  if (isIn(opcode, 12, 13)) reader.at += 16;
  if (isIn(opcode, 21, 34) || isIn(opcode, 84, 91)) reader.at++;
}

/** An alignment, whose bit 6 announces the index of a memory, and an offset. */
function skipAddress(reader: Reader): void {
  skipNumbers(reader, reader.readNumber() & 64 ? 2 : 1);
}

function skipNumbers(reader: Reader, count: number | undefined): void {
  if (count === undefined) throw new UnknownFeature();
  for (let i = 0; i < count; i++) reader.readNumber();
}

function skipType(reader: Reader): void {
  const isTypedReference = reader.skip(0x63) || reader.skip(0x64);
  if (isTypedReference) throw new UnknownFeature();
  reader.readNumber();
}

function skipTypes(reader: Reader): void {
  for (let count = reader.readNumber(); count > 0; count--) skipType(reader);
}
