import { describe, expect, test } from 'vitest';
import { createInstance } from '../../../player/lesson/instance.ts';
import {
  initialLessonState,
  type LessonAction,
  lessonPanel,
  lessonReducer,
  questionAt,
  refusalReason,
  withStudentSeed,
} from '../../../player/lesson/lesson.ts';
import { systems } from '../../../protocols/registry.ts';
import { NO_PROGRESS } from '../../../sim/recording/lesson/progress.ts';
import { parseAnswer, type TypedAnswer } from '../../../sim/recording/lesson/typed-answer.ts';
import { isLong } from '../../support/long.ts';
import { homework, solveByHand } from '../../support/sim/chord-homework.ts';
import { draftOf, LIST, lessonWith } from '../../support/sim/small-lessons.ts';

const listFeedback = (seed: string, answers: Record<string, string[]>) =>
  Object.keys(answers).map(
    (stop) => questionAt(homework, { ...NO_PROGRESS, seed, answers }, Number(stop))?.feedback?.kind,
  );
const [owner] = homework.stops.map(({ answer }) => answer as TypedAnswer);
const instanceIn = (system: string, answer: TypedAnswer) => createInstance(answer, '1', systems.get(system));

describe('the answer of the run', () => {
  test.runIf(isLong)('is that of the definitions, for each seed', () => {
    for (let seed = 0; seed < 30; seed++)
      expect(listFeedback(`s${seed}`, solveByHand(`s${seed}`)), `s${seed}`).toEqual(Array(3).fill('right'));
  });

  test("is not another student's", () => {
    expect(listFeedback('s1', solveByHand('s2'))).toEqual(['again', 'again', 'again']);
  });

  test('may be a metric', () => {
    const scenario = `{ system: superpeer, variant: hardened, duration: 4s, nodes: 1,
      config: { topology: tree, children: 2, superpeers: 31, ttl: {ttl}, balancer: false },
      script: { at: 1s, search: { node: peer-1, resource: a } } }`;
    const draw = { ttl: { min: 3, max: 3 } };
    const { right } = instanceIn('superpeer', { kind: 'number', draw, scenario, metric: 'superpeers reached' });
    expect(right).toEqual([2 + 4 + 8]);
  });

  test.each([
    [{ result: ['owner.name'] }, /no field "name".*id/],
    [{ result: ['owner.id', 'key'] }, /2 numbers/],
    [{ result: undefined, metric: 'luck' }, /metric: found "luck"/],
    [{ scenario: 'system: chord\nduration: 1s\nnodes: {none}' }, /nodes/],
  ])('is missing with %j, and the author learns why', (changes, problem) => {
    expect(instanceIn('chord', { ...owner, ...changes }).problem).toMatch(problem);
  });
});

describe('a student', () => {
  const start = initialLessonState(homework, { ...NO_PROGRESS, seed: 's1' });
  const stateAfter = (...actions: LessonAction[]) =>
    actions.reduce((state, action) => lessonReducer(homework, state, action), start);
  const type = (text: string): LessonAction => ({ kind: 'choose', text });
  const [right] = solveByHand('s1')[0];

  test('loses no attempt to text that is no answer', () => {
    expect(stateAfter(type('many'))).toBe(start);
    expect(refusalReason(homework, start, type('1 2'))).toMatch(/one number/);
  });

  test('sees the right answer after two wrong ones, and has no third attempt', () => {
    const state = stateAfter(type('64'), type('65'), type(right));
    expect(lessonPanel(homework, state).question?.feedback).toMatchObject({ kind: 'shown', answer: right });
  });

  test('gets other numbers after starting again', () => {
    const text = (state: typeof start) => lessonPanel(homework, state).question?.text;
    expect(text(stateAfter({ kind: 'again' }))).not.toBe(text(start));
  });

  test('gets a seed once, and only in a lesson with typed questions', () => {
    const first = withStudentSeed(homework, NO_PROGRESS, 0.25);
    expect(withStudentSeed(homework, NO_PROGRESS, 0.5).seed).not.toBe(first.seed);
    expect(withStudentSeed(homework, first, 0.5)).toBe(first);
    expect(withStudentSeed(lessonWith([LIST]), NO_PROGRESS, 0.5)).toBe(NO_PROGRESS);
  });
});

test.each([
  ['1 → 18->20, 21-28', 'route', null, [1, 18, 20, 21, 28]],
  [' 4,4; 9 ', 'table', 3, [4, 4, 9]],
  ['4 4', 'table', 3, null],
  ['-4', 'number', 1, null],
  ['', 'route', null, null],
] as const)('reads %j as a %s', (text, kind, count, numbers) => {
  expect(parseAnswer(text, { kind, count })).toEqual(numbers);
});

test.each([
  ['ask: A?, answer: { kind: number, scenario: s }', /either `result` or `metric`/],
  ['answer: { kind: number, scenario: s, metric: m }', /expected `ask`/],
  ['ask: A?, answer: { kind: number, scenario: s, metric: m, draw: { a: { among: b } } }', /earlier draw/],
  ['ask: A?, answer: { kind: number, scenario: s, metric: m, draw: { a: { min: 1, max: 2, count: 3 } } }', /enough/],
])('refuses the step %s', (step, message) => {
  expect(() => draftOf(`moments: [ { bookmark: A, ${step} } ]`)).toThrow(message);
});
