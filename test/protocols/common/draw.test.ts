import { describe, expect, test } from 'vitest';
import { drawDistinct, drawFree } from '../../../protocols/common/draw.ts';
import type { Random } from '../../../sim/index.ts';

describe('draws', () => {
  test('of different items take the last one in place of one that was drawn before', () => {
    const drawn = (int: Random['int'], size = 3) => drawDistinct([...'abcde'], size, { int } as Random).join('');
    expect([drawn(() => 0), drawn((n) => n - 1), drawn((n) => n - 2), drawn(() => 0, 5), drawn(() => 0, 0)]).toEqual([
      'ade',
      'cde',
      'bcd',
      'abcde',
      '',
    ]);
  });

  test('of a free item give up if none is free', () => {
    const free = (first: number) => {
      let draws = 0;
      return drawFree(
        [1, 2, 3, 4, 5, 6, 7, 8, 9],
        (one) => one < first,
        () => draws++ % 9,
      );
    };
    expect([1, 3, 10].map(free)).toEqual([1, 3, null]);
  });
});
