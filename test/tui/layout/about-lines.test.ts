import { expect, test } from 'vitest';
import { aboutLines } from '../../../tui/layout/about-lines.ts';

const parts = [
  ['Shows', 'a ring that heals.'],
  ['Look at', 'one peer. It waits 1.5s, e.g. For a ping. Then it goes on.'],
  ['Expect', 'all.'],
] as const;

test.each([
  [1, 16, ['Shows: a ring…']],
  [3, 16, ['Shows: a ring', 'that heals.']],
  [3, 21, ['Shows: a ring that', 'heals.', 'Look at: one peer.']],
  [2, 46, ['Shows: a ring that heals.', 'Look at: one peer.']],
  [2, 61, ['Shows: a ring that heals.', 'Look at: one peer. It waits 1.5s, e.g. For a ping.']],
])('a description in %i rows of %i columns ends with a whole sentence, if one fits', (rows, columns, expected) => {
  const lines = aboutLines({ parts }, columns, rows).map((spans) => spans.map(([text]) => text).join(''));
  expect(lines).toEqual(expected);
});
