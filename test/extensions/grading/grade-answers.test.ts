import { describe, expect, it } from 'vitest';
import {
  areValuesAllowed,
  compareLessons,
  gradeAnswers,
  scoreAnswers,
} from '../../../extensions/grading/grade-answers.ts';
import { initialLessonState, lessonReducer } from '../../../player/lesson/lesson.ts';
import { NO_PROGRESS } from '../../../sim/recording/lesson/progress.ts';
import { homework, solveByHand } from '../../support/sim/chord-homework.ts';
import { EXERCISE, LIST, lessonWith, NOTE, PEERS, THINK, TWO } from '../../support/sim/small-lessons.ts';

describe('grading', () => {
  it.each([
    [[], 'none', []],
    [['b'], 'first try', ['b']],
    [['a', 'b'], 'second try', ['a', 'b']],
    [['a'], 'wrong', ['a']],
    [['a', 'c', 'b'], 'wrong', ['a', 'c']],
    [['a', 'a', 'b'], 'wrong', ['a']],
    [['b', 'a'], 'first try', ['b']],
    [['z', 'b'], 'none', []],
  ])('the answers %j are graded as %s', (given, mark, chosen) => {
    const lesson = lessonWith([NOTE, THINK, PEERS, PEERS.replace('ask: Who?,', ''), TWO]);
    expect(gradeAnswers(lesson, { ...NO_PROGRESS, answers: { 2: given } })).toMatchObject([
      { stop: 2, grade: mark, chosen },
      { stop: 4, grade: 'none', chosen: [] },
    ]);
  });

  it.each([
    [{ size: 3, on: false }, true],
    [{ size: 3, on: true }, false],
    [{ size: 4, on: false }, false],
    [{ size: 2 }, false],
    [{ size: 2, on: false, other: 1 }, false],
  ])('the values %j are allowed: %s', (values, expected) => {
    expect(areValuesAllowed(lessonWith([NOTE], `{ ${EXERCISE} }`).exercise!, values)).toBe(expected);
  });

  it.each([
    ['What?', 'How?', ['questions']],
    ['green', 'blue', ['questions']],
    ['right: b', 'right: c', ['right answers']],
    ['text: red', 'text: pink', ['questions', 'right answers']],
    ['7, 8', '7', ['exercise']],
    ['atMost: 1', 'atMost: 2', ['exercise']],
    ['1, 2, 3', '1, 2', ['exercise']],
    [EXERCISE, '', ['exercise']],
    ['a, b, c, d', 'd, c, b, a', []],
    ['switch', 'lever', []],
    ['Too cold.', 'No.', []],
  ])('a copy of the lesson with change %# differs in some parts', (from, to, parts) => {
    const copy = lessonWith([LIST.replace(from, to), PEERS.replace(from, to)], `{ ${EXERCISE.replace(from, to)} }`);
    expect(compareLessons(lessonWith([LIST, PEERS], `{ ${EXERCISE} }`), copy)).toEqual(parts);
  });
});

describe('a typed answer', () => {
  const listGrades = (seed: string, answers: Record<string, string[]>) =>
    gradeAnswers(homework, { ...NO_PROGRESS, seed, answers }).map(({ grade }) => grade);

  it("is graded with the student's own numbers", () => {
    expect(listGrades('s1', solveByHand('s1'))).toEqual(['first try', 'first try', 'first try']);
    expect(listGrades('s1', solveByHand('s2'))).toEqual(['wrong', 'wrong', 'wrong']);
  });

  it('has a second attempt, which the count of first attempts leaves out', () => {
    const [right] = solveByHand('s1')[0];
    let state = initialLessonState(homework, { ...NO_PROGRESS, seed: 's1' });
    for (const text of ['64', right]) state = lessonReducer(homework, state, { kind: 'choose', text });
    expect(scoreAnswers(gradeAnswers(homework, state.work))).toEqual({ first: 0, right: 1, all: 3 });
  });
});
