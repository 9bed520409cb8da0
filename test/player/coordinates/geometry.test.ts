import { expect, test } from 'vitest';
import { along, between, type Curve, distance, heading, subcurve } from '../../../player/coordinates/geometry.ts';

const at = (x: number, y: number) => ({ x, y });

test('points and curves', () => {
  const curve: Curve = [at(0, 0), at(8, 16), at(16, 0)];
  expect(between(at(2, 4), at(10, 20), 0.25)).toEqual(at(4, 8));
  expect(distance(at(1, 2), at(4, 6))).toBe(5);
  expect([0, 0.25, 1].map((share) => along(curve, share))).toEqual([at(0, 0), at(4, 6), at(16, 0)]);
  expect(subcurve(curve, 0.25, 0.5)).toEqual([at(4, 6), at(6, 8), at(8, 8)]);
  const rounded = [0, 0.25, 0.5, 0.75].map(heading).map(({ x, y }) => `${Math.round(x)} ${Math.round(y)}`);
  expect(rounded).toEqual(['0 -1', '1 0', '0 1', '-1 0']);
});
