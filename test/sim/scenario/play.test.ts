/** `play:` in a small system: what it becomes, and each mistake in it. */
import { describe, expect, test } from 'vitest';
import { type LoadOptions, loadScenario } from '../../../sim/scenario/load.ts';
import { type Control, moveControl, resetControls } from '../../../sim/scenario/play.ts';
import { problemText } from '../../../sim/scenario/problem.ts';
import { systems } from '../../support/systems/echo-system.ts';

const load = (play: string, options: Partial<LoadOptions> = {}) =>
  loadScenario(`system: echo\nduration: 1m\nnodes: 3\nplay: { ${play} }`, { file: 'a.yaml', systems, ...options });

function told(...given: Parameters<typeof load>): string {
  const loaded = load(...given);
  return loaded.ok ? 'ok' : loaded.problems.map(problemText).join('\n');
}

function playOf(...given: Parameters<typeof load>) {
  const loaded = load(...given);
  if (!loaded.ok) throw new Error(told(...given));
  return loaded.scenario.play!;
}

const CONTROLS = `controls: {
  size: { set: nodes, values: [ 2, 3 ] },
  name: { set: [ title, config.label ], values: [ a.b/c, "a: b" ] },
  kind: { values: [
    { label: some, set: { nodes: 3 } },
    { label: exact, set: { nodes: 3, variant: null } },
    { label: 7, set: { nodes: 3, variant: eager, config.limits: { open: 1 } } } ] } }`;

const challenge = (keys: string) => `${CONTROLS}, challenges: { Win: { task: Do it., ${keys} } }`;
const GOAL = 'goal: { pings: 0 }';

test('controls are edits, and stand where the scenario fits best', () => {
  expect(playOf(CONTROLS)).toEqual({
    controls: [
      {
        name: 'size',
        positions: [
          { label: '2', edits: ['nodes=2'] },
          { label: '3', edits: ['nodes=3'] },
        ],
        at: 1,
      },
      {
        name: 'name',
        positions: [
          { label: 'a.b/c', edits: ['title=a.b/c', 'config.label=a.b/c'] },
          { label: 'a: b', edits: ['title="a: b"', 'config.label="a: b"'] },
        ],
        at: null,
      },
      {
        name: 'kind',
        positions: [
          { label: 'some', edits: ['nodes=3'] },
          { label: 'exact', edits: ['nodes=3', 'variant=null'] },
          { label: '7', edits: ['nodes=3', 'variant=eager', 'config.limits={"open":1}'] },
        ],
        at: 1,
      },
    ],
    show: [],
    challenges: [],
  });
  expect(playOf(CONTROLS, { overrides: ['nodes=2'] }).controls.map(({ at }) => at)).toEqual([0, null, null]);
});

test('a challenge has edits for its start, its goal and its solution', () => {
  expect(playOf(challenge(`${GOAL}, start: { size: 2 }, solution: { size: 3 }`)).challenges).toEqual([
    {
      title: 'Win',
      task: 'Do it.',
      start: ['nodes=2'],
      move: ['size', 'name', 'kind'],
      goal: 'expect={"pings":0}',
      solution: ['nodes=3'],
    },
  ]);
});

test('a control that moves takes its own edits back, and leaves those of others', () => {
  const play = playOf(CONTROLS);
  const before = ['seed=4', 'title=a.b/c', 'nodes=2', 'variant =eager'];
  expect(moveControl(before, play, 2, 0)).toEqual(['seed=4', 'title=a.b/c', 'nodes=3']);
  expect(moveControl(before, play, 0, 1)).toEqual(['seed=4', 'title=a.b/c', 'variant =eager', 'nodes=3']);
  expect([resetControls(before, play), resetControls(before, play, ['nodes=3'])]).toEqual([
    ['seed=4'],
    ['seed=4', 'nodes=3'],
  ]);
});

describe('a mistake', () => {
  const control = (keys: string) => `controls: { a: { ${keys} } }`;
  const NAMES = 'expected one of: size, name, kind';

  test.each([
    ['controls: {}', 'controls: found an empty map, expected at least one control'],
    [control('set: nodes, values: [ 2 ]'), 'controls.a.values: found a list, expected at least two values'],
    [
      control('set: 5, values: [ 2, 3 ]'),
      'controls.a.set: found 5, expected a path such as config.stabilize, or a list of them',
    ],
    [
      control('set: nodes, values: [ 2, null ]'),
      'controls.a.values.1: found nothing (null), expected a value, or a map with `label` and `set`',
    ],
    [
      control('values: [ 2, { label: b, set: {} } ]'),
      'controls.a: found a map with values, expected `set` with the path of a setting, such as config.stabilize',
    ],
    [control('set: nodes, values: [ 2, 3, "2" ]'), 'controls.a.values.2: found "2", expected each value only once'],
    [
      control('set: nodes, values: [ 2, 0, -1 ]'),
      'controls.a.values.1: nodes: found 0, expected a number of at least 1',
    ],
    [
      challenge('goal: [], solution: {}'),
      'challenges.Win.goal: found an empty list, expected at least one expectation',
    ],
    [
      challenge('goal: 5, solution: {}'),
      'challenges.Win.goal: found 5, expected a property or metric with its expectation, or a list of them',
    ],
    [
      challenge(`${GOAL}, solution: { size: null }`),
      'challenges.Win.solution.size: found nothing (null), expected a text, a number, true or false',
    ],
    [
      challenge(`${GOAL}, move: 5, solution: {}`),
      'challenges.Win.move: found 5, expected the name of a control, or a list of them',
    ],
    [challenge(`${GOAL}, move: x, solution: {}`), `challenges.Win.move: found unknown control "x", ${NAMES}`],
    [
      challenge(`${GOAL}, move: [ size, x ], solution: {}`),
      `challenges.Win.move.1: found unknown control "x", ${NAMES}`,
    ],
    [challenge(`${GOAL}, solution: { x: 1 }`), `challenges.Win.solution.x: found unknown control "x", ${NAMES}`],
    [
      challenge(`${GOAL}, start: { size: 9 }, solution: {}`),
      'challenges.Win.start.size: found unknown value "9", expected one of: 2, 3',
    ],
    [
      challenge(`${GOAL}, move: [ name, kind ], solution: { size: 2 }`),
      'challenges.Win.solution.size: found "size", expected a control that may move: name, kind',
    ],
  ])('%#', (play, expected) => {
    expect(told(play)).toBe(`play.${expected}`);
  });

  test('in a metric to show', () => {
    expect(told(`${CONTROLS}, show: [ pings, x ]`)).toMatch(
      /^play.show.1: found unknown metric "x", expected one of: .*pings/,
    );
  });

  /** The warm-up must end before the run does. */
  const TIMES = `controls: {
    length: { set: duration, values: [ 1s, 1m ] }, warm-up: { set: measure.from, values: [ 0s, 2s ] } }`;
  const LATE = 'goal: { all are heard: eventually by 9s }';

  test.each([
    [`start: { length: 1s, warm-up: 2s }, ${GOAL}, solution: {}`, ['start']],
    [`start: { length: 1s }, ${LATE}, solution: {}`, ['goal']],
    [`start: { warm-up: 2s }, ${GOAL}, solution: { length: 1s }`, ['solution']],
    [`${LATE}, solution: { length: 1s }`, ['solution']],
  ])('of positions that do not fit together is told once: %s', (keys, parts) => {
    const loaded = load(`${TIMES}, challenges: { Win: { task: Do it., ${keys} } }`);
    expect(loaded.ok || loaded.problems.map(({ path }) => path)).toEqual(
      parts.map((part) => `play.challenges.Win.${part}`),
    );
  });

  const WRONG = `${control('set: nodes, values: [ 2, 0 ]')}, challenges: { Win: { task: a, ${GOAL}, solution: { a: 0 } } }`;

  test('in a control is not repeated for a challenge', () => {
    expect(told(WRONG).split('\n')).toHaveLength(1);
  });

  test('in a position does not stop a stored run, or one with edits', () => {
    expect([told(WRONG, { stored: true }), told(WRONG, { overrides: ['seed=2'] })]).toEqual(['ok', 'ok']);
  });
});

test('a control that moves leaves a setting that it shares with the next one', () => {
  const control = (...edits: readonly string[]): Control => ({
    name: '',
    positions: edits.map((edit) => ({ label: '', edits: [edit] })),
    at: null,
  });
  const play = { controls: [control('a=1', 'b=1', 'c=1'), control('b=2', 'b=3')], show: [], challenges: [] };
  expect(moveControl(['b=3', 'c=1'], play, 0, 0)).toEqual(['b=3', 'a=1']);
});
