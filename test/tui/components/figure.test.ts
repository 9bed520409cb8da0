/** The figures of a lesson in the dashboard. */
import { expect, test } from 'vitest';
import { codeLines } from '../../../player/lesson/text-lines.ts';
import { wrapLessonLine } from '../../../tui/layout/lesson-line.ts';
import { isLong } from '../../support/long.ts';
import { recordingNamed } from '../../support/sim/course.ts';
import { openLesson } from '../../support/ui/toy.ts';

function openStep(step: number, columns: number, rows: number) {
  const lesson = openLesson(recordingNamed('07-no-answer-is-not-a-no'), { size: { columns, rows } });
  lesson.press(String(step));
  lesson.clock.pass(200);
  return lesson;
}

const DUPLICATE = '✗stop press';

test('at 80×24, both verdicts stand above the other run, and a key shows the first', () => {
  const { screen, press } = openStep(5, 80, 24);
  expect(screen()).toMatch(/Without idempotency keys.*✗ Violated.*▸ With idempotency keys.*✓ Holds so far/s);
  expect(screen()).toContain('1 correct');
  expect(screen()).not.toContain(DUPLICATE);
  expect(screen()).not.toMatch(/\(duplicate\)|Expectations/);
  press('o');
  expect(screen()).toContain('1 wrong (duplicate)');
  expect(screen().split(DUPLICATE)).toHaveLength(3);
});

test('at 120×40, two runs stand side by side', () => {
  expect(openStep(5, 120, 40).screen()).toMatch(/Without idempotency keys +┊ .*With idempotency keys/);
});

test('a sequence diagram has its lanes and arrows', () => {
  expect(openStep(2, 80, 24).screen()).toMatch(/user1.*database.*did not respond.*│─+▶│/s);
});

test.runIf(isLong)('an exercise has the picture of its run', () => {
  expect(openStep(7, 80, 24).screen()).toMatch(/as given, seed 1.*user1/s);
});

const textOf = (rows: ReturnType<typeof wrapLessonLine>) => rows.map((row) => row.map(([text]) => text).join(''));

test('markup keeps its style across a line break, and control characters are written out', () => {
  const rows = wrapLessonLine({ text: 'a **split brain** \u001b[2J', tone: 'plain' }, 9);
  expect(rows.flat().flatMap(([text, { bold }]) => (bold && text) || [])).toEqual(['split', 'brain']);
  expect(textOf(rows).join('')).not.toContain('\u001b');
});

test('code keeps its indentation and its stars', () => {
  const lines = codeLines({ file: 'a.ts', diff: '  if (a)\n+   b = *c* 2;' }).slice(2);
  expect(lines.flatMap((line) => textOf(wrapLessonLine(line, 40)))).toEqual(['  if (a)', '+   b = *c* 2;']);
});
