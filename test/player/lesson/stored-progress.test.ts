import { expect } from 'vitest';
import { mergeProgress } from '../../../player/lesson/stored-progress.ts';
import { NO_PROGRESS } from '../../../sim/recording/lesson/progress.ts';
import { fc, test } from '../../support/property.ts';

const move = fc.record({ window: fc.nat(1), step: fc.option(fc.nat(3)) });

test.prop([fc.array(move)])('two windows keep each first answer, and each attempt once', (moves) => {
  const windows = [NO_PROGRESS, NO_PROGRESS];
  let stored = NO_PROGRESS;
  for (const [id, { window, step }] of moves.entries()) {
    const before = windows[window];
    const { answers, tries } = before;
    windows[window] =
      step === null
        ? { ...before, tries: [...tries, { values: { id } }] }
        : { ...before, answers: { ...answers, [step]: [...(answers[step] ?? []), id] } };
    stored = mergeProgress(stored, before, windows[window]);
  }
  const listIds = (step) => moves.flatMap((each, id) => (each.step === step ? id : []));
  expect(stored.tries.map(({ values }) => values.id)).toEqual(listIds(null));
  for (const step of [0, 1, 2, 3]) expect(stored.answers[step]?.[0]).toBe(listIds(step)[0]);
});

const ANSWERED = { ...NO_PROGRESS, answers: { 0: ['yes'] } };
const DONE = { ...ANSWERED, isDone: true };
const AGAIN = { ...NO_PROGRESS, answers: { 1: ['7'] }, seed: 'new' };

test.each([
  ['an idle window leaves the lesson done', DONE, ANSWERED, ANSWERED, DONE],
  ['"Start again" removes the answers', DONE, ANSWERED, NO_PROGRESS, NO_PROGRESS],
  ['an older window does not undo "Start again"', NO_PROGRESS, ANSWERED, DONE, NO_PROGRESS],
  ['an older window leaves the answers for a new seed', AGAIN, NO_PROGRESS, ANSWERED, AGAIN],
])('%s', (_, stored, before, now, merged) => {
  expect(mergeProgress(stored, before, now)).toEqual(merged);
});
