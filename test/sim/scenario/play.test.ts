/** `play:` in a small system: what it becomes, and each mistake in it. */

import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { problemText } from '../../../sim/scenario/errors/problem.ts';
import { type LoadOptions, loadScenario } from '../../../sim/scenario/load.ts';
import { type Control, moveControl, resetControls } from '../../../sim/scenario/play.ts';
import { loaded } from '../../support/sim/play.ts';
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
    buttons: [],
    menu: [],
    show: [],
    challenges: [],
  });
  expect(playOf(CONTROLS, { overrides: ['nodes=2'] }).controls.map(({ at }) => at)).toEqual([0, null, null]);
});

test('a button is an action of the script without a time, and needs no controls', () => {
  const { buttons, menu } = playOf('buttons: { Stop: { crash: peer-1 }, Heal: { heal: all } }, menu: { Ping: ping }');
  expect(buttons).toMatchObject([
    { label: 'Stop', action: { kind: 'crash', who: [{ name: 'peer-1' }] } },
    { label: 'Heal', action: { kind: 'heal' } },
  ]);
  expect(menu).toEqual([{ label: 'Ping', operation: 'ping' }]);
});

test.each([
  ['buttons: { A: { crash: n9 } }', 'play.buttons.A.crash: found "n9", expected the name of a process'],
  ['buttons: { A: { at: 1s, crash: n1 } }', 'play.buttons.A.at: found unknown key "at"'],
  ['menu: { A: pong }', 'play.menu.A: found unknown operation "pong"'],
  ['show: []', 'expected at least one of `controls`, `buttons` and `menu`'],
])('%s is refused', (play, message) => {
  expect(told(play)).toContain(message);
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
      'challenges.Win.solution.size: found nothing (null), expected a string, a number, true or false',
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
      /^play.show.1: found unknown measure "x", expected a metric of /,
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

const PLAIN = `system: chord
duration: 30s
nodes: 8
config: { successors: 1, replicas: 1, stabilize: 5s, fixFingers: 5s }
workload: { lookup: { rate: 2/s } }
`;
const TEXT = `${PLAIN}play:
  controls:
    Checks: { set: [config.stabilize, config.fixFingers], values: [1s, 5s] }
    Copies:
      values:
        - { label: one, set: { config.replicas: 1 } }
        - { label: three, set: { config.replicas: 3, config.successors: 2 } }
  show: [path length]
  challenges:
    Quiet:
      task: Send few messages.
      start: { Checks: 1s }
      move: Checks
      goal: { maintenance messages: { at most: 500 } }
      solution: { Checks: 5s }
`;

const positionsWith = (overrides: readonly string[]) => loaded(TEXT, overrides).play.controls.map(({ at }) => at);

function fingerprintOf(text: string, overrides: readonly string[]): string {
  const simulation = new Simulation(loaded(text, overrides).plan);
  simulation.run();
  return simulation.fingerprint;
}

describe('controls', () => {
  const { play } = loaded(TEXT);
  const [checks, copies] = [0, 1];

  test('do not change the run', () => {
    expect(fingerprintOf(TEXT, [])).toBe(fingerprintOf(PLAIN, []));
  });

  test('set all their settings, as --set does', () => {
    const overrides = moveControl(['seed=2'], play, checks, 0);
    expect(overrides).toEqual(['seed=2', 'config.stabilize=1s', 'config.fixFingers=1s']);
    expect(fingerprintOf(TEXT, overrides)).toBe(fingerprintOf(PLAIN.replaceAll('5s', '1s'), ['seed=2']));
  });

  test('leave nothing of an earlier position', () => {
    expect(moveControl(moveControl([], play, copies, 1), play, copies, 0)).toEqual(['config.replicas=1']);
    expect(resetControls(moveControl(['seed=2'], play, copies, 1), play)).toEqual(['seed=2']);
  });

  test('stand where the overrides put them', () => {
    expect(positionsWith([])).toEqual([1, 0]);
    expect(positionsWith(moveControl([], play, copies, 1))).toEqual([1, 1]);
    expect(positionsWith(['config.stabilize=1s'])).toEqual([null, 0]);
  });

  test('move together if they share a setting', () => {
    const text = TEXT.replace('  show:', '    Successors: { set: config.successors, values: [1, 2, 3] }\n  show:');
    const three = moveControl([], loaded(text).play, copies, 1);
    expect(loaded(text, three).play.controls.map(({ at }) => at)).toEqual([1, 1, 1]);
    expect(moveControl(three, loaded(text).play, copies, 0)).toEqual(['config.successors=2', 'config.replicas=1']);
  });

  test('do not stop a run whose overrides they would not fit', () => {
    const text = TEXT.replace(', config.successors: 2', '').replace('successors: 1', 'successors: 2');
    expect(() => loaded(text, ['config.successors=1'])).not.toThrow();
  });
});

test('an error in the `play` section of a scenario has its location', () => {
  const mistakes = [
    ['config.fixFingers]', 'config.fixFinger]'],
    ['[1s, 5s]', '[1s, 5s, soon]'],
    ['[1s, 5s]', '[1s, 5s, 5s]'],
    ['[1s, 5s]', '[1s]'],
    ['set: [config.stabilize, config.fixFingers], ', ''],
    [', config.successors: 2', ''],
    ['path length', 'path lenght'],
    ['start: { Checks', 'start: { Check'],
    ['Checks: 1s', 'Checks: 2s'],
    ['move: Checks', 'move: Copies'],
    ['{ maintenance messages: { at most: 500 } }', '[]'],
    ['{ at most: 500 }', 'few'],
    ['maintenance messages: { at most: 500 }', 'ideal ring: eventually by 5m'],
  ];
  const messageOf = ([right, wrong]: readonly string[]) => {
    try {
      loaded(TEXT.replace(right, wrong));
      return 'accepted';
    } catch (error) {
      return (error as Error).message.replace(/(one of:|other metrics:) .{60,}/g, '$1 …');
    }
  };
  expect(mistakes.map(messageOf).join('\n')).toMatchInlineSnapshot(`
    "play.yaml:8:67: play.controls.Checks.values.0: config.fixFinger: found unknown key "fixFinger", expected one of: …
      hint: did you mean "fixFingers"?
    play.yaml:8:76: play.controls.Checks.values.2: config.stabilize: found "soon", expected a duration, a distribution such as { uniform: [15s, 45s] }, or off
    play.yaml:8:76: play.controls.Checks.values.2: found "5s", expected each value only once
    play.yaml:8:67: play.controls.Checks.values: found a list, expected at least two values
    play.yaml:8:13: play.controls.Checks: found a map with values, expected \`set\` with the path of a setting, such as config.stabilize
    play.yaml:12:11: play.controls.Copies.values.1: config.replicas: 3 needs successors: 2 or more, found 1
    play.yaml:13:10: play.show.0: found unknown measure "path lenght", expected a metric of chord, or "expectations met"
      hint: did you mean "path length" or "path length p1" or "path length p5"?
      note: metrics of operations: one of lookups, uploads, downloads, finger tables (fingerTable), finger changes (fingerChanges), infos, file lists (files); then one of correct, stale, wrong, failed, false negative, lost, unexpected, latency
      note: other metrics: …
      note: traffic: messages or bytes; then sent per node, or received per node; then optionally per second
      note: "time until" and a property: at least one ring, at most one ring, ordered ring, connected appendages, no duplicates, ordered successor lists, one live successor, sufficient principals, inductive invariant, valid ring, ideal pointers, ideal ring, no stored key lost, keys in place, files survive restarts, ordered merges (informative), ordered appendages (informative)
      note: a distribution may end with a statistic: mean, deviation, min, p1, p5, p10, p25, p50, p75, p90, p95, p99, p99.9, max, count; in a study also with histogram or cdf
    play.yaml:17:16: play.challenges.Quiet.start.Check: found unknown control "Check", expected one of: Checks, Copies
      hint: did you mean "Checks"?
    play.yaml:17:24: play.challenges.Quiet.start.Checks: found unknown value "2s", expected one of: 1s, 5s
      hint: did you mean "1s"?
    play.yaml:20:19: play.challenges.Quiet.solution.Checks: found "Checks", expected a control that may move: Copies
    play.yaml:19:13: play.challenges.Quiet.goal: found an empty list, expected at least one expectation
    play.yaml:19:37: play.challenges.Quiet.goal.maintenance messages: found "few", expected bounds, such as { at least: 5 }, { at most: 5 }, { between: [3, 5] } or { exactly: 5 }, or bounds for its statistics, such as { mean: { between: [3, 5] }, p99: { at most: 9 } }
    play.yaml:19:13: play.challenges.Quiet.goal: expect.ideal ring: found "eventually by 5m", expected a deadline no later than the end of the run, which is 30s; this one is 5m
      hint: increase the duration, or end faults and churn earlier (until)"
  `);
});
