import { describe, expect, test } from 'vitest';
import {
  describeGoal,
  type FullExercise,
  runAttempt,
  runAttemptToEnd,
  validateExercise,
} from '../../../player/lesson/exercise-runs.ts';
import { ask, clerks, does, script } from '../../support/systems/clerks.ts';

describe('the runs of an exercise', () => {
  const exercise = (lines: string, more: Partial<FullExercise> = {}): FullExercise => ({
    task: '',
    change: [{ key: 'nodes', values: [2, 3] }],
    seeds: [4],
    scenario: `system: clerks\nduration: 10s\n${lines}`,
    ...more,
  });
  const GOAL = 'expect: [ asks: 1, open: always ]\n';
  const CALL = '{ at: 1s, call: { node: 1, message: hello, timeout: 1s } }';

  test.each([
    [
      'pass with the first finding',
      GOAL + script(ask('1s'), CALL),
      {},
      true,
      'the number of asks is 1; the goal is 1.',
      2,
    ],
    [
      'fail with the first that is missed',
      GOAL + script(ask('1s'), does('2s', 'close')),
      {},
      false,
      '"open" is false at 2s: closed at 2s.',
      0,
    ],
    [
      'fail if undecided',
      'expect: { asks correct: 100% }',
      {},
      false,
      'the share of correct asks is unknown: no asks have ended.',
      0,
    ],
    ['pass without a goal', '', {}, true, '', 0],
    ['fail with a wrong value', GOAL, { nodes: 0 }, false, 'found 0, expected a number of at least 1', 0],
    ['fail if the system refuses to start', GOAL, { 'config.refuses': true }, false, 'the clerks stay at home', 0],
    ['fail if they break down', script(CALL, does('2s', 'faint')), {}, false, expect.stringContaining('faints'), 2],
  ])('%s', (_, lines, values, passed, finding, messages) => {
    expect(runAttemptToEnd(exercise(lines), values, clerks)).toEqual({
      values,
      runs: [{ seed: 4, passed, finding, messages }],
    });
  });

  test('pause within a long run and after each run, and say how many have ended', () => {
    const busy = exercise('workload: { ask: { every: 8ms, takes: 1ms } }', { seeds: [1, 2] });
    expect([...new Set(runAttempt(busy, {}, clerks))]).toEqual([0, 1, 2]);
  });

  test('have a goal in words, unless the scenario is wrong', () => {
    expect(describeGoal(exercise(GOAL), clerks)).toEqual([
      'The number of asks must be 1.',
      'The invariant "open" must hold.',
    ]);
    expect(describeGoal(exercise(`${GOAL}check: 0`), clerks)).toEqual([]);
  });

  test('have a mistake in the scenario, in a key, in a value, or in the missing goal', () => {
    const at = (...path: readonly PropertyKey[]) => ['lesson', 'exercise', ...path];
    const withSetting = (key: string, ...values: readonly number[]) =>
      validateExercise(exercise(GOAL, { change: [...exercise('').change, { key, values }] }), clerks);
    const what = 'found 0, expected a number of at least 1';
    expect(validateExercise(exercise(GOAL), clerks)).toBeNull();
    expect(validateExercise(exercise('nodes: 0'), clerks)).toEqual({
      path: at('scenario'),
      what: `nodes: ${what}`,
      inside: { line: 3, column: 8 },
    });
    expect(withSetting('nodes', 1, 0, -1)).toEqual({ path: at('change', 1, 'values', 1), what });
    expect(withSetting('nodes', 0, -1)).toEqual({ path: at('change', 1, 'key'), what });
    expect(validateExercise(exercise(''), clerks)).toEqual({
      path: at('scenario'),
      what: 'expected a scenario with `expect`, which is the goal',
    });
  });
});

const exercise = (lines: string, seeds: readonly number[]) => ({
  task: '',
  change: [],
  seeds,
  scenario: `system: clerks\nduration: 10s\n${lines}`,
});

test('a wrong first seed of an exercise stands at the start of its scenario', () => {
  expect(validateExercise(exercise('expect: { open: always }', [1.5, 2]), clerks)).toEqual({
    path: ['lesson', 'exercise', 'scenario'],
    what: 'seed: found 1.5, expected a whole number',
    inside: { line: 1, column: 1 },
  });
});

test('a run of an exercise with several mistakes tells the first', () => {
  expect(runAttemptToEnd(exercise('nodes: 0\nstrict: 0', [1]), {}, clerks).runs).toEqual([
    { seed: 1, passed: false, finding: 'nodes: found 0, expected a number of at least 1', messages: 0 },
  ]);
});
