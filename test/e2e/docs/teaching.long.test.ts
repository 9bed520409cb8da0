/** The page about teaching fits the lessons as they are. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { hasPassed, initialValues } from '../../../player/lesson/exercise.ts';
import { runAttemptToEnd } from '../../../player/lesson/exercise-runs.ts';
import { systems } from '../../../protocols/registry.ts';
import { formatNumber } from '../../../sim/base/format.ts';
import { choiceText, listChoices } from '../../../sim/recording/lesson/question.ts';
import { COURSE, lessonNamed } from '../../support/sim/course.ts';

const page = readFileSync('docs/how-to/teach.md', 'utf8');
const rowsOf = (pattern: RegExp) => [...page.matchAll(pattern)].map((match) => match.slice(1));
const lessonAt = (number: string) => lessonNamed(COURSE[Number(number) - 1]);

it('the lecture quotes steps, questions and right answers', () => {
  const rows = rowsOf(/^\| \d+ \| (\d+), [^|]+ \| (\d), ([^|]+) \| ([^|]+) \| ([^|]+) \|$/gm);
  expect(rows).toHaveLength(5);
  for (const [number, stop, ...quoted] of rows) {
    const { title, ask, choices } = lessonAt(number).stops[Number(stop) - 1];
    expect(quoted).toEqual([
      title,
      ask,
      ...listChoices(choices).flatMap((each) => (each.right ? choiceText(each) : [])),
    ]);
  }
});

it('the table of grades is the one of the test in the browser', () => {
  expect(readFileSync('docs/how-to/grade.md', 'utf8')).toContain(
    readFileSync('test/extensions/web/browser/lesson/submission/testdata/homework.txt', 'utf8'),
  );
});

it('the fixes of the homework solve their exercises, at the given price', () => {
  const rows = rowsOf(/^\| (\d), [^|]+ \| [^|]+ \| `(.+)=(.+)` \| ([\d,]+) \| ([\d,]+) \|$/gm);
  expect(rows).toHaveLength(6);
  const found = rows.map(([number, key, value]) => {
    const { exercise } = lessonAt(number);
    const system = systems.get(/^system: (\w+)/m.exec(exercise?.scenario ?? '')?.[1] ?? '');
    if (exercise === null || system === undefined) throw new Error(`lesson ${number} has no exercise`);
    const first = { ...exercise, seeds: exercise.seeds.slice(0, 1) };
    const tries = [{}, { [key]: value }].map((change) =>
      runAttemptToEnd(first, { ...initialValues(exercise), ...change }, system),
    );
    expect(tries.map(hasPassed)).toEqual([false, true]);
    return [number, key, value, ...tries.map(({ runs }) => formatNumber(runs[0].messages))];
  });
  expect(rows).toEqual(found);
});
