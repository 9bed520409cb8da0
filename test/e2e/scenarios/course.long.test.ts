/** The course: its files are whole and lead to each other, and only the right repairs solve its exercises. */

import { describe, expect, test } from 'vitest';
import { hasPassed, initialValues } from '../../../player/lesson/exercise.ts';
import { runAttemptToEnd } from '../../../player/lesson/exercise-runs.ts';
import type { SettingValues } from '../../../sim/recording/lesson/progress.ts';
import { presentQuestion } from '../../../sim/recording/lesson/question.ts';
import { Replay } from '../../../sim/recording/replay.ts';
import { eachNth, isFull } from '../../support/long.ts';
import { COURSE, lessonNamed, REPAIRS, recordingNamed } from '../../support/sim/course.ts';
import { delayEvents } from '../../support/sim/play.ts';
import { planOfRecording } from '../../support/sim/recordings.ts';

const lessons = COURSE.map(lessonNamed);

test('each lesson leads to the next, and each of the ten has one exercise', () => {
  expect(lessons.map(({ details }) => details.next?.name)).toEqual([...COURSE.slice(1), undefined]);
  const numbers = lessons.flatMap(({ details, exercise }) => (exercise === null ? [] : details.number));
  expect(numbers).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  expect(new Set(lessons.map(({ id }) => id)).size).toBe(lessons.length);
});

test('each of the ten ends with its terms, where they are used, and what to read', () => {
  for (const { title, stops } of lessons.filter(({ exercise }) => exercise !== null)) {
    expect(stops.at(-1)?.title, title).toBe('Summary');
    expect(stops.at(-1)?.note, title).toMatch(/^.+\n\nUsed in: .+\n\nRead: .+\d{4}/);
  }
});

test('each other step is short and has three choices, and no letter is right too often', () => {
  const stops = lessons.flatMap((lesson) => lesson.stops).filter(({ title }) => title !== 'Summary');
  for (const { title, note, ask } of stops) expect(`${note} ${ask}`.split(/\s+/).length, title).toBeLessThanOrEqual(50);
  const choices = stops.map((stop) => presentQuestion(stop, ['one', 'two'])?.choices ?? []);
  expect(new Set(choices.map(({ length }) => length))).toEqual(new Set([3]));
  for (const letter of 'ABC') {
    const right = choices.flat().filter((choice) => choice.letter === letter && choice.mark === 'right');
    expect(right.length, letter).toBeGreaterThan(stops.length / 5);
  }
});

describe.each(eachNth(4, COURSE))('%s', (name) => {
  const recording = recordingNamed(name);
  const plan = planOfRecording(recording);
  const { exercise, details } = lessonNamed(name);

  test('is the recorded run', () => {
    const replay = new Replay(recording, plan);
    while (!replay.finished) replay.play();
    expect(replay.divergence).toBeNull();
  });

  if (exercise === null) return;
  test('has an exercise that fails as given and with wrong repairs, and passes with the right ones', () => {
    const { right, wrong } = REPAIRS[details.number ?? 0];
    const passes = (change: SettingValues) => {
      for (const [key, value] of Object.entries(change))
        expect(exercise.change.find((setting) => setting.key === key)?.values).toContain(value);
      const result = runAttemptToEnd(exercise, { ...initialValues(exercise), ...change }, plan.system);
      // A scenario that is refused would fail too, but for the wrong reason.
      if (details.number !== 1) expect(result.runs[0].messages).toBeGreaterThan(0);
      return hasPassed(result);
    };
    expect([{}, ...wrong].filter(passes)).toEqual([]);
    expect(right.filter(passes)).toEqual(right);
  }, 120_000);

  test.runIf(isFull && /^faults:|join:/m.test(exercise.scenario)).each([700, 2_500])(
    'its right repairs pass if all faults and steps come %d ms later',
    (ms) => {
      const shifted = { ...exercise, scenario: delayEvents(exercise.scenario, ms) };
      const fails = (change: SettingValues) =>
        !hasPassed(runAttemptToEnd(shifted, { ...initialValues(exercise), ...change }, plan.system));
      expect(REPAIRS[details.number ?? 0].right.filter(fails)).toEqual([]);
    },
    120_000,
  );
});
