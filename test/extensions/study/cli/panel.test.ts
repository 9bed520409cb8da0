import * as fc from 'fast-check';
import { expect } from 'vitest';
import { selectPoints } from '../../../../extensions/study/cli/panel.ts';
import { test } from '../../../support/property.ts';

test.prop([fc.array(fc.oneof(fc.nat(100), fc.constant(Number.NaN)), { minLength: 1, maxLength: 200, size: 'max' })])(
  'the table of a series has its first and last point, in order, and at most twice the regular rows',
  (means) => {
    const selected = selectPoints(means, 15);
    expect([selected[0], selected.at(-1)]).toEqual([0, means.length - 1]);
    expect(selected).toEqual([...new Set(selected)].sort((a, b) => a - b));
    expect(selected.length).toBeLessThanOrEqual(31);
  },
);

test.prop([fc.nat(25), fc.integer({ min: 35, max: 60 }), fc.constantFrom(0.6, Number.NaN)])(
  'the table of a series shows each of two short outages, also one without a value',
  (first, second, mean) => {
    const means = new Array(61).fill(1).with(first, 0).with(second, mean);
    expect(selectPoints(means, 15)).toEqual(expect.arrayContaining([first, second]));
  },
);

test('the table of a monotonic series has only its regular rows', () => {
  expect(selectPoints([0, 1, 1, 7, 8, 9, 9], 2)).toEqual([0, 3, 6]);
});
