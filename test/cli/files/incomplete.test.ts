import { expect, test } from 'vitest';
import { incompleteLines } from '../../../cli/files/incomplete.ts';

test('an incomplete file is told with the part that is good', () => {
  const file = { file: 'a.part', why: 'the disk is full', toReplace: null };
  const texts = [
    { ...file, reached: null },
    { ...file, reached: { seconds: 1.5 } },
    { ...file, reached: { event: 1200, us: 3_000_000 }, toReplace: 'a' },
  ].map((incomplete) => incompleteLines(incomplete).join(' '));
  expect(texts).toEqual([
    'a.part is incomplete: the disk is full. There is nothing in it.',
    'a.part is incomplete: the disk is full. It is good for its first 1.5 s.',
    'a.part is incomplete: the disk is full. It is good up to event 1,200, at 3s. a was not changed.',
  ]);
});
