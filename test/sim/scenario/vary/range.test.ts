import { describe, expect, test } from 'vitest';
import { expandRange, isRange, valueAt } from '../../../../sim/scenario/vary/range.ts';

describe('a range', () => {
  test('has both ends', () => {
    const written = [{ from: 1, to: 2 }, { from: 1 }, { to: 2 }, 'from to'];
    expect(written.map(isRange)).toEqual([true, false, false, false]);
  });

  test.each([
    [1, 4, '', 2],
    [1.5, 4, '', 2.33],
    [1, 4.5, '', 2.17],
    [1, 5, 's', '2.33s'],
  ])('from %d to %d%s has at a third %s', (low, high, unit, value) => {
    expect(valueAt({ low, high, unit, next: null }, 1 / 3)).toBe(value);
  });

  test('ends one step behind the most cells', () => {
    expect(expandRange({ low: 1, high: 1e6, unit: '', next: (value) => value + 1 }).at(-1)).toBe(10_001);
  });
});
