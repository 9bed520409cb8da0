import { expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { EDGES, HEIGHTS, LAYERS, TAIL } from '../../../sim/random/ziggurat.ts';

test('the layers of the ziggurat have equal areas, and reach the top of the curve', () => {
  const area = (TAIL + 1) * Math.exp(-TAIL);
  expect({ edge: EDGES[LAYERS], height: HEIGHTS[LAYERS] }).toEqual({ edge: 0, height: 1 });
  const areas = indices(LAYERS).map((at) => EDGES[at] * (at === 0 ? HEIGHTS[1] : HEIGHTS[at + 1] - HEIGHTS[at]));
  expect(areas.filter((each) => !(Math.abs(each - area) < 1e-12))).toEqual([]);
  expect(HEIGHTS[0]).toBeCloseTo(Math.exp(-TAIL - 1), 12);
});
