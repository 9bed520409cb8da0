import { expect, test } from 'vitest';
import { arrangeCourse } from '../../../../sim/recording/lesson/course.ts';

test('a course has its lessons and their parts in order, and then the others', () => {
  const all = {
    late: { number: 10 },
    third: { number: 2, part: 3 },
    second: { number: 2, part: 2 },
    first: { number: 2 },
    extra: {},
    'part one': { number: 3, part: 1 },
    'no part': { number: 3 },
    'part one too': { number: 3, part: 1 },
  };
  const { course, extras } = arrangeCourse(Object.entries(all).map(([name, details]) => ({ name, details })));
  expect([...course, extras].map((lessons) => lessons.map(({ name }) => name))).toEqual([
    ['first', 'second', 'third'],
    ['part one', 'no part', 'part one too'],
    ['late'],
    ['extra'],
  ]);
});
