/**
 * Adds two limits to a module that Go has built: one on its memory, and one against endless loops.
 *
 * WebAssembly has no `goto`, so Go wraps the body of a function in one `loop`, and each jump passes
 * its head. There we count down the exported global `fuel`, and trap at zero. A watchdog thread
 * would double the time of a run, and could not say where the loop is.
 */
import { appendEntry, encodeNumber, HEADER_BYTES, I32, MUTABLE, NO_RESULT, OP, Reader, SECTION } from '../wasm.ts';

const [HAS_MAXIMUM, GLOBAL_EXPORT] = [1, 3];

/** 1 GiB. */
const MAX_MEMORY_PAGES = 16_384;

export interface Limited {
  readonly wasm: Uint8Array;
  /** False if this version of Go lays out its functions in another way. */
  readonly countsLoops: boolean;
}

export function addLimits(wasm: Uint8Array): Limited {
  const parts = [wasm.subarray(0, HEADER_BYTES)];
  let [fuel, loops] = [0, 0];
  for (const reader = new Reader(wasm.subarray(HEADER_BYTES)); !reader.isAtEnd();) {
    const id = reader.readNumber();
    let section = reader.readSized();
    if (id === SECTION.memory) section = limitMemory(section);
    if (id === SECTION.global) {
      fuel = new Reader(section).readNumber();
      section = appendEntry(section, [I32, MUTABLE, OP.const, 0, OP.end]);
    }
    if (id === SECTION.export) section = appendEntry(section, [4, ...Buffer.from('fuel'), GLOBAL_EXPORT, fuel]);
    if (id === SECTION.code) ({ section, loops } = countLoops(section, fuel));
    parts.push(Uint8Array.of(id), encodeNumber(section.length), section);
  }
  return { wasm: Buffer.concat(parts), countsLoops: loops > 0 };
}

function limitMemory(section: Uint8Array): Uint8Array {
  const reader = new Reader(section);
  const [count, , minimum] = [reader.readNumber(), reader.readNumber(), reader.readNumber()];
  return Buffer.concat([count, HAS_MAXIMUM, minimum, Math.max(minimum, MAX_MEMORY_PAGES)].map(encodeNumber));
}

function countLoops(section: Uint8Array, fuel: number): { section: Uint8Array; loops: number } {
  const countDown = Uint8Array.of(
    ...[OP.globalGet, fuel, OP.const, 1, OP.subtract, OP.globalSet, fuel],
    ...[OP.globalGet, fuel, OP.const, 0, OP.lessOrEqual, OP.if, NO_RESULT, OP.unreachable, OP.end],
  );
  const reader = new Reader(section);
  const parts = [encodeNumber(reader.readNumber())];
  let loops = 0;
  while (!reader.isAtEnd()) {
    const body = reader.readSized();
    const head = findLoopHead(body);
    if (head === null) parts.push(encodeNumber(body.length), body);
    else {
      parts.push(encodeNumber(body.length + countDown.length), body.subarray(0, head), countDown, body.subarray(head));
      loops++;
    }
  }
  return { section: Buffer.concat(parts), loops };
}

/** A function declares its locals, may load the stack pointer and open a block, and may then open its loop. */
function findLoopHead(body: Uint8Array): number | null {
  const reader = new Reader(body);
  for (let fields = 2 * reader.readNumber(); fields > 0; fields--) reader.readNumber();
  reader.skip(OP.globalGet, 0, OP.localSet, 1);
  reader.skip(OP.block, NO_RESULT);
  return reader.skip(OP.loop, NO_RESULT) ? reader.at : null;
}
