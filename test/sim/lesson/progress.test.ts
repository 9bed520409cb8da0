import { expect, test } from 'vitest';
import { NO_PROGRESS, parseProgress } from '../../../sim/lesson/progress.ts';
import { tryWith } from '../../support/sim/small-lessons.ts';

const GIVEN = { size: 2, on: false };

test('work that a device has kept counts only if it is complete', () => {
  const work = { answers: { 0: ['a'] }, tries: [tryWith(GIVEN, true)], isDone: true };
  expect(parseProgress({ id: work, other: 5 }, 'id')).toEqual(work);
  for (const kept of [null, { other: work }, { id: { ...work, tries: [tryWith(GIVEN)] } }])
    expect(parseProgress(kept, 'id')).toBe(NO_PROGRESS);
});
