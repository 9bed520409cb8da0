/** All randomness of a process, from its seed. The generator is sfc32 (Doty-Humphrey, PractRand). */
import { outside } from './outside.ts';

let [a, b, c, counter] = [0, outside.seed | 0, 0, 1];

function next(): number {
  const result = (a + b + counter) | 0;
  counter = (counter + 1) | 0;
  a = b ^ (b >>> 9);
  b = (c + (c << 3)) | 0;
  c = (((c << 21) | (c >>> 11)) + result) | 0;
  return result >>> 0;
}

// The first numbers of similar seeds are similar.
for (let i = 0; i < 16; i++) next();

/** From 0 to 1, with 53 bits. */
export function random(): number {
  return (next() * 0x20_0000 + (next() >>> 11)) / 0x20_0000_0000_0000;
}

/** From 0 to `count` − 1. */
export function randomInt(count: number): number {
  return Math.floor(random() * count);
}

export function getRandomValues<View extends ArrayBufferView>(view: View): View {
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  for (let i = 0; i < bytes.length; i++) bytes[i] = next();
  return view;
}

export function randomUUID(): string {
  const digit = (letter: string) => (letter === 'x' ? next() % 16 : 8 + (next() % 4)).toString(16);
  return 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, digit);
}
