import { indices } from '../../../sim/base/collections.ts';
import { Stream } from '../../../sim/random/stream.ts';

/** The first three draws from a fixed seed, and the last one. Stored runs replay only while these stay the same. */
export function testVector(count: number, draw: (random: Stream) => unknown): string {
  const random = new Stream(7);
  const all = indices(count).map(() => draw(random));
  return `${all.slice(0, 3).join(' ')} … ${all.at(-1)}`;
}
