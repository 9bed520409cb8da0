import { expect, test } from 'vitest';
import { before, versioned } from '../../../protocols/common/versioned.ts';

const offByOne = before('waitIsBounded', (n, source, today) => today(n, source) + 1);
const double = versioned((n, _source) => 2 * n, offByOne);

test.each([
  [undefined, 6],
  [['keepsLowFingers'], 6],
  [['keepsLowFingers', 'waitIsBounded'], 7],
])('the old function runs only without its own correction: %j', (uncorrected, result) => {
  expect(double(3, { uncorrected })).toBe(result);
  expect(double(3, { config: { uncorrected } })).toBe(result);
});
