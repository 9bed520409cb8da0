/** The panel of a lesson: guesses, reasons, the exercise, and the way to the next lesson. */
import { expect, test } from 'vitest';
import type { LessonProgress } from '../../../player/lesson/progress.ts';
import type { LessonDetails } from '../../../sim/recording/lesson/course.ts';
import { Lesson } from '../../../tui/components/lesson.tsx';
import type { Ui } from '../../../tui/model/ui.ts';
import { at } from '../../support/ui/open-scenario.ts';
import { COURSE_DETAILS, openLesson, toyLesson } from '../../support/ui/toy.ts';
import { gallery, renderPart, sweep, unstyled } from '../render-part.ts';

function attend(details: LessonDetails) {
  const harness = openLesson(toyLesson(details));
  const { dashboard, session } = harness;
  const panel = (rows = 14, own: Partial<Ui> = {}) => {
    const props = { ui: { ...dashboard.ui, ...own }, view: session.getSnapshot().view, size: { columns: 56, rows } };
    return renderPart(Lesson, props, 56).replace(/\n{3,}/g, '\n\n');
  };
  return { ...harness, panel, progress: () => dashboard.ui.lesson as LessonProgress };
}

test('from the first guess to the next lesson', async () => {
  const { press, clock, panel, progress, quits } = attend(COURSE_DETAILS);
  const after = (...keys: string[]) => {
    press(...keys);
    clock.pass(100);
    return panel();
  };
  const afterTry = () => {
    press('enter');
    clock.passUntil(() => progress().trying === null);
    return panel();
  };
  const cases = {
    asks: panel(),
    'without the focus': panel(14, { focus: 'log' }).split('\n').at(-1) ?? '',
    ...sweep('low, rows', 7, 9, (rows) => unstyled(panel(rows))),
    'first guess': after('b'),
    'second guess': after('A'),
    'on the way': after('enter'),
    elsewhere: after('2', ...at('8s')),
    'last stop': after('3', 'a', 'b'),
    exercise: after('enter'),
    running: panel(14, { lesson: { ...progress(), trying: 1 } }),
    missed: afterTry(),
    changed: after('a'),
    solved: afterTry(),
  };
  await expect(gallery(cases)).toMatchFileSnapshot('testdata/lesson.txt');
  expect(quits()).toBe(0);
  press('enter');
  expect(quits()).toBe(1);
});

test('a lesson without an exercise says that it has ended', () => {
  const { panel, progress } = attend({});
  const lesson = { ...progress(), state: { ...progress().state, isOver: true } };
  expect(panel(9, { lesson })).toContain('The end of the lesson.');
});
