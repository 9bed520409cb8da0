/** A lesson of the course in the terminal: guesses, reasons, the exercise, and the way to the next lesson. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { LessonProgress } from '../../../session/lesson/progress.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { Lesson } from '../../../tui/components/lesson.tsx';
import type { Ui } from '../../../tui/model/ui.ts';
import { openDashboard } from '../../support/ui/dashboard.ts';
import { teaching } from '../../support/ui/memory-disk.ts';
import { planFromText } from '../../support/ui/scenarios.ts';
import { gallery, renderPart, sweep, unstyled } from '../render-part.ts';

function attend(name: string) {
  const recording = readRecording(readFileSync(`scenarios/lessons/${name}.recording`), name);
  const { plan, scenario } = planFromText(recording.scenario.text, recording.scenario.file);
  const harness = openDashboard(plan, { scenario, recordings: teaching(recording, scenario) });
  const { dashboard, session, clock } = harness;
  session.driver.redraw();
  clock.pass(500);
  const panel = (rows = 16, own: Partial<Ui> = {}) =>
    renderPart(
      Lesson,
      { ui: { ...dashboard.ui, ...own }, view: session.getSnapshot().view, size: { columns: 64, rows } },
      64,
    );
  return { ...harness, panel };
}

test('from the first guess to the next lesson', async () => {
  const { dashboard, press, clock, panel, quits } = attend('03-two-neighbours-crash');
  const after = (...keys: string[]) => {
    press(...keys);
    return panel();
  };
  const tried = () => {
    press('enter');
    clock.passUntil(() => dashboard.ui.lesson?.trying === null);
    return panel();
  };
  const { stops } = (dashboard.ui.lesson as LessonProgress).lesson;
  const cases = {
    asks: panel(),
    'without the focus': panel(16, { focus: 'log' }).split('\n').at(-1) ?? '',
    ...sweep('low, rows', 7, 10, (rows) => unstyled(panel(rows))),
    'no such letter': after('f'),
    'first guess': after('a'),
    'second guess': after('B'),
    'on the way': after('enter'),
    'last stop': after(String(stops.length), 'a', 'b'),
    exercise: after('enter'),
    running: panel(16, { lesson: { ...(dashboard.ui.lesson as LessonProgress), trying: 2 } }),
    missed: tried(),
    changed: after('b', 'b'),
    solved: tried(),
  };
  await expect(gallery(cases)).toMatchFileSnapshot('testdata/course.txt');
  expect(quits()).toBe(0);
  press('enter');
  expect(quits()).toBe(1);
});

test('the end of a lesson without an exercise', async () => {
  const { dashboard, panel } = attend('chord-adjacent-crash');
  const lesson = dashboard.ui.lesson as LessonProgress;
  const ended = (agreed: number | null) =>
    panel(9, { lesson: { ...lesson, agreed, state: { ...lesson.state, isOver: true } } });
  await expect(gallery({ plain: ended(null), checked: ended(4) })).toMatchFileSnapshot('testdata/end.txt');
});

test('another stop begins at the top of its note', () => {
  const { dashboard, press } = attend('chord-adjacent-crash');
  press('down', 'down');
  expect(dashboard.ui.scroll.lesson).toBe(2);
  press('2');
  expect(dashboard.ui.scroll.lesson).toBe(0);
});
