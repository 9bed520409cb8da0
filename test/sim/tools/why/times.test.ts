import { expect } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../../../../sim/base/time.ts';
import { timeFormatFor } from '../../../../sim/tools/why/times.ts';
import { fc, test } from '../../../support/property.ts';

test.each([
  [
    [1_375_100, 1_375_400, 2_000_400],
    ['1.3751s', '1.3754s', '2s'],
  ],
  [
    [MINUTE + 1, MINUTE],
    ['1m0.000001s', '1m0s'],
  ],
  [
    [HOUR + 5 * SECOND + 10, HOUR + 5 * SECOND + 20],
    ['1h0m5.00001s', '1h0m5.00002s'],
  ],
])('only times that would look the same get all digits: %j', (times, texts) => {
  expect(times.map(timeFormatFor(times))).toEqual(texts);
});

const nearby = fc.tuple(
  fc.constantFrom(0, SECOND, MINUTE, 10 * MINUTE, HOUR),
  fc.uniqueArray(fc.integer({ min: -2000, max: 2000 })),
);

test.prop([nearby])('different times never have the same text', ([base, offsets]) => {
  const times = offsets.map((offset) => base + offset).filter((us) => us >= 0);
  expect(new Set(times.map(timeFormatFor(times))).size).toBe(times.length);
});
