import { expect, test } from 'vitest';
import { parseClock } from '../../../sim/base/parse-clock.ts';

test.each([
  ['2:03:04.5', 7_384_500_000],
  ['1:43', 103e6],
  ['1:43.645', 103_645_000],
  ['1:43x', null],
  ['1:4', null],
  ['43', null],
])('the clock time %s is %s microseconds', (text, us) => expect(parseClock(text)).toBe(us));
