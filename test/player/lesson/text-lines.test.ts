import { describe, expect, test } from 'vitest';
import {
  currentExercise,
  initialLessonState,
  type Lesson,
  type LessonAction,
  lessonReducer,
} from '../../../player/lesson/lesson.ts';
import {
  feedbackLines,
  questionLines,
  resultLines,
  settingLines,
  taskLines,
} from '../../../player/lesson/text-lines.ts';
import { presentQuestion } from '../../../sim/recording/lesson/question.ts';
import { EXERCISE, LIST, lessonWith, NOTE, PEERS, THINK, TWO, tryWith } from '../../support/sim/small-lessons.ts';

const NEXT = { kind: 'next' } as const;
const GIVEN = { size: 2, on: false };
const tried = (...passed: readonly boolean[]) => ({ kind: 'tried', result: tryWith(GIVEN, ...passed) }) as const;

const stateAfter = (lesson: Lesson, ...actions: readonly LessonAction[]) =>
  actions.reduce((state, action) => lessonReducer(lesson, state, action), initialLessonState(lesson));

describe('a question as lines', () => {
  const [list, peers, two, think] = lessonWith([LIST, PEERS, TWO, THINK]).stops;
  function lines(stop: typeof list, ...chosen: readonly string[]): readonly string[] {
    const question = presentQuestion(stop, chosen)!;
    return [...questionLines(question), ...feedbackLines(question)].map(
      ({ prefix: mark = '', text, tone }) => `${mark}${text} (${tone})`,
    );
  }

  test('has peers in their order, and two tries', () => {
    expect(lines(peers, 'a')).toEqual([
      ...['Who? (warning)', 'A✗ a (dim)', 'B  b (plain)', 'C  c (plain)', 'D  d (plain)'],
      '✗ No. Try again. (bad)',
    ]);
    expect(lines(peers, 'a', 'c')).toEqual([
      ...['Who? (warning)', 'A✗ a (dim)', 'B✓ b (good)', 'C✗ c (dim)', 'D  d (plain)'],
      '✗ No. The answer is: b (bad)',
    ]);
    expect(lines(peers, 'b').at(-1)).toBe('✓ Right. (good)');
  });

  test('has the reason for the last choice', () => {
    expect(lines(list, 'n1').at(-1)).toBe('✗ No. No colour. Try again. (bad)');
    expect(lines(list, 'n1', 'red').at(-1)).toBe('✓ Right. It is. (good)');
  });

  test('has one try if there are two choices', () => {
    expect(lines(two, 'n').at(-1)).toBe('✗ No. It is. The answer is: y (bad)');
  });

  test('names the process of a choice that is one', () => {
    const named = presentQuestion(list, [])?.choices.map(({ text, peer }) => [text, peer]);
    expect(Object.fromEntries(named ?? [])).toEqual({ red: null, green: null, n1: 'n1' });
  });

  test('without choices is never open', () => {
    expect(presentQuestion(think, [])).toEqual({
      text: 'Why?',
      choices: [],
      isOpen: false,
      waits: false,
      feedback: null,
    });
  });
});

describe('an exercise as lines', () => {
  const lesson = lessonWith([NOTE], `{ ${EXERCISE} }`);
  const panel = (...actions: readonly LessonAction[]) => currentExercise(lesson, stateAfter(lesson, NEXT, ...actions))!;
  const failed = tried(true, false);

  test('has its task, its goal and its settings', () => {
    expect([...taskLines(panel(), ['a', 'b']), ...settingLines(panel().settings), ...resultLines(panel())]).toEqual([
      { text: 'Repair it.', tone: 'plain' },
      { prefix: 'Goal (2 seeds): ', text: 'a b', tone: 'warning' },
      { prefix: 'A  size    ', text: '1 [2] 3', tone: 'plain' },
      { prefix: 'B  switch  ', text: '[off] on', tone: 'plain' },
    ]);
  });

  test('has the first seed that failed, and the hint after three failures', () => {
    expect(resultLines(panel(failed, tried(true, true), failed))).toHaveLength(2);
    expect(resultLines(panel(failed, failed, failed))).toEqual([
      { text: 'Attempt 3: the goal is reached in 1 of 2 runs; 1,000 messages with seed 7.', tone: 'bad' },
      { text: 'With seed 8, run 1', tone: 'dim' },
      { text: 'Hint: Look.', tone: 'warning' },
    ]);
  });

  test('has the words for a solution in place of the hint', () => {
    const result = { values: { size: 3, on: false }, runs: [{ seed: 7, passed: true, finding: '', messages: 1 }] };
    const solved = panel(failed, failed, failed, { kind: 'tried', result });
    expect(resultLines(solved)).toEqual([
      { text: 'Attempt 4: the goal is reached in 1 of 1 run; 1 message with seed 7.', tone: 'good' },
      { text: '✓ Solved. Well done.', tone: 'good' },
    ]);
    expect(solved.tries.map(({ changes }) => changes)).toEqual([[], [], [], ['size=3']]);
  });
});
