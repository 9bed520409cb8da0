/** stdin, stdout and stderr: as streams, and as the file descriptors 0, 1 and 2. */

import type { Readable, Writable } from 'node:stream';
import { hasEnded } from '../ending.ts';
import { runCallback } from '../event-loop.ts';
import { write } from '../output.ts';
import { outside } from '../outside.ts';
import { refuse } from '../refusals.ts';
import { beginStep, finishStep } from '../step.ts';
import { Buffer } from './buffer.ts';
import { loadStreams } from './stream.ts';

/** Input that the program has not yet taken. */
const unread: Uint8Array[] = [];
/** Calls of `fs.read` that wait for input. */
const readers: (() => void)[] = [];
let stdin: Readable | undefined;
const outputs: Writable[] = [];

export function getStdin(): Readable {
  const keepOpen = () => stdin;
  stdin ??= Object.assign(new (loadStreams().Readable)({ read() {} }), { fd: 0, ref: keepOpen, unref: keepOpen });
  return stdin;
}

export function getOutput(fd: 1 | 2): Writable {
  const writeChunk = (chunk: string | Uint8Array, encoding: BufferEncoding, done: () => void) => {
    write(fd, typeof chunk === 'string' && encoding !== 'utf8' ? Buffer.from(chunk, encoding) : chunk);
    done();
  };
  // The pipe is never full, so a program never has to wait for `drain`.
  const options = { write: writeChunk, decodeStrings: false, highWaterMark: Number.MAX_SAFE_INTEGER };
  outputs[fd] ??= Object.assign(new (loadStreams().Writable)(options), { fd });
  return outputs[fd];
}

export function queueInput(line: string): void {
  unread.push(Buffer.from(`${line}\n`));
}

/** Gives the program one piece of input, if it reads. @returns whether it did. */
export function deliverInput(): boolean {
  if (unread.length === 0 || hasEnded()) return false;
  if (readers.length > 0) runCallback(readers.shift()!);
  else if (isStreamRead()) runCallback(() => stdin!.push(unread.shift()));
  else return false;
  return true;
}

function isStreamRead(): boolean {
  return stdin?.destroyed === false && (stdin.readableFlowing === true || stdin.listenerCount('readable') > 0);
}

/** Whether the program waits for input, which keeps it alive. */
export function isReading(): boolean {
  return readers.length > 0 || isStreamRead();
}

export function readLater(target: Uint8Array, done: (count: number) => void): void {
  readers.push(() => done(moveInput(target)));
}

/** While a program blocks, steps come and go, but none of its timers runs. */
export function readBlocking(target: Uint8Array): number {
  while (unread.length === 0) {
    if (outside.block === null) refuse('fs.readSync', 'read process.stdin');
    const [atUs, input, wallOffsetUs] = outside.block({ ...finishStep(), wakeUs: null });
    beginStep(atUs, wallOffsetUs);
    if (input !== null) queueInput(input);
  }
  return moveInput(target);
}

function moveInput(target: Uint8Array): number {
  const count = Math.min(target.length, unread[0].length);
  target.set(unread[0].subarray(0, count));
  if (count === unread[0].length) unread.shift();
  else unread[0] = unread[0].subarray(count);
  return count;
}
