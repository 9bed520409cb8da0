/** The functions that `../overlay.ts` imports into Go. They pass its reads and writes to `files.ts`. */
import { files } from './files.ts';

interface Go {
  readonly mem: DataView;
  _resume(): void;
}

const NO_TRANSFER = { slot: -1, size: 0 };

export function createTransfers(go: Go): Record<string, (stack: number) => void> {
  let ended = NO_TRANSFER;
  const inputBuffers: Uint8Array[] = [];
  // Arguments and results are words of 8 bytes on Go's stack, after the return address.
  const addressOf = (stack: number, word: number) => (stack >>> 0) + 8 + 8 * word;

  /** A read ends later, and Go's memory may have grown by then, which detaches its views. */
  function getInputBuffer(slot: number, length: number): Uint8Array {
    if (!(inputBuffers[slot]?.length >= length)) inputBuffers[slot] = new Uint8Array(length);
    return inputBuffers[slot];
  }

  function begin(stack: number): void {
    const read = (word: number) => go.mem.getUint32(addressOf(stack, word), true);
    const [slot, fd, start, length] = [read(0), read(1), read(2), read(3)];
    const isWrite = go.mem.getUint8(addressOf(stack, 5)) !== 0;
    const buffer = isWrite ? new Uint8Array(go.mem.buffer, start, length) : getInputBuffer(slot, length);
    files[isWrite ? 'write' : 'read'](fd, buffer, 0, length, null, (_error, result) => {
      const size = result as number;
      if (!isWrite) new Uint8Array(go.mem.buffer, start, size).set(buffer.subarray(0, size));
      ended = { slot, size };
      go._resume();
    });
  }

  function take(stack: number): void {
    go.mem.setBigInt64(addressOf(stack, 0), BigInt(ended.slot), true);
    go.mem.setBigInt64(addressOf(stack, 1), BigInt(ended.size), true);
    ended = NO_TRANSFER;
  }

  return { 'peerscope.beginTransfer': begin, 'peerscope.takeTransfer': take };
}
