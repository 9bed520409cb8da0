import { expect, test } from 'vitest';
import { splitForCurves } from '../../../player/coordinates/curves.ts';

test.each([
  ['a flat area of a desktop', 100, 30, true],
  ['a flat area of a phone', 48, 30, false],
  ['a high area of a phone', 48, 48, true],
])('in %s of %i × %i units, a chart has room: %s', (_, right, bottom, hasRoom) => {
  const [, chart] = splitForCurves({ left: 0, top: 0, right, bottom }, false, true);
  expect(chart !== null).toBe(hasRoom);
});
