import { describe, expect, it } from 'vitest';
import { createLesson } from '../../../player/lesson/lesson.ts';
import {
  advanceLesson,
  explainsNext,
  hiddenParts,
  initialProgress,
  stopBeingAnswered,
} from '../../../player/lesson/progress.ts';
import { GREETINGS } from '../open.ts';
import { recordingOf, stopAt } from '../recorded.ts';

const choices = { peers: ['greeter-0', 'greeter-1'], right: 'greeter-1' };
const STOPS = recordingOf([
  stopAt(8, 1.5, { title: 'One', note: 'A.', look: 'greeter-1', ask: 'Who asks next?', choices }),
  stopAt(13, 2.5, { title: 'Two', note: 'B.', ask: 'And now?', choices, hide: ['way', 'unknown'] }),
  stopAt(17, 4.5, { title: 'Three', note: 'C.', look: 'greeter-0', panel: 'why' }),
]);
const exercise = {
  task: 'Wait long enough.',
  change: [{ key: 'config.patience', values: ['10ms', '1s'] }],
  seeds: [1, 2],
  scenario: `${GREETINGS}expect: [ greetings correct: 75% ]\n`,
};

describe('the progress in a lesson', () => {
  const start = initialProgress(createLesson({ ...STOPS, lesson: { exercise } }, 'Greetings'));
  const at = (stop: number, from: number | null, isOver = false) => ({
    ...start,
    from,
    state: { ...start.state, stop, isOver },
  });

  it('knows which question the run answers on its way', () => {
    expect([start, at(1, 0), at(2, 1), at(1, null), at(2, 1, true)].map(stopBeingAnswered)).toEqual([
      null,
      0,
      1,
      null,
      null,
    ]);
    expect([hiddenParts(at(1, 0)), hiddenParts(at(1, null))]).toEqual([['unknown'], ['way', 'unknown']]);
    expect([null, 1].map((from) => explainsNext({ ...at(2, from), opened: { panel: 'why' } }))).toEqual([true, false]);
  });

  it('takes no answer on the way to its question', () => {
    const choose = { kind: 'choose', text: 'greeter-1' } as const;
    expect(advanceLesson(at(1, 0), choose)).toEqual({ progress: at(1, 0) });
    expect(advanceLesson(at(1, null), choose).progress.state.work.answers).toEqual({ 1: ['greeter-1'] });
  });

  it('lets the reader go back during a try, but change nothing', () => {
    const trying = { ...at(2, null, true), trying: 1 };
    const actions = [
      { kind: 'next' },
      { kind: 'again' },
      { kind: 'set', key: 'config.patience', value: '1s' },
    ] as const;
    for (const action of actions) expect(advanceLesson(trying, action)).toEqual({ progress: trying });
    expect(advanceLesson(trying, { kind: 'back' })).toEqual({ progress: { ...at(2, null), trying: 1 } });
  });

  it('goes to the stop that the reader names, even the present one', () => {
    expect(advanceLesson(at(1, null), { kind: 'goTo', stop: 1 })).toEqual({
      progress: at(1, 1),
      target: { stop: 1, plays: false },
    });
  });
});
