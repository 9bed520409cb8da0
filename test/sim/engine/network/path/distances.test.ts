import { expect, test } from 'vitest';
import { Plane } from '../../../../../sim/engine/network/path/distances.ts';
import { Streams } from '../../../../../sim/random/streams.ts';

test('a host without a place of its own lies anywhere in the square of the plane', () => {
  const family = new Streams('1').family('places');
  const plane = new Plane({ kind: 'plane', sideUs: 8, at: [] }, family);
  plane.place(0, () => false);
  const twin = family.stream(0);
  expect(plane.snapshot()).toEqual([[8 * twin.double(), 8 * twin.double()]]);
});
