/** The key `play:`, and the trials behind the figures. */
import { describe, expect, it } from 'vitest';
import { Player } from '../../session/playback/player.ts';
import { moveControl, resetControls } from '../../sim/scenario/play.ts';
import { loaded, tried } from '../support/sim/play.ts';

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

describe('controls', () => {
  const { play } = loaded(TEXT);
  const [checks, copies] = [0, 1];

  it('do not change the run', () => {
    expect(tried(TEXT, []).fingerprint).toBe(tried(PLAIN, []).fingerprint);
  });

  it('set all their settings, as --set does', () => {
    const overrides = moveControl(['seed=2'], play, checks, 0);
    expect(overrides).toEqual(['seed=2', 'config.stabilize=1s', 'config.fixFingers=1s']);
    expect(tried(TEXT, overrides).fingerprint).toBe(tried(PLAIN.replaceAll('5s', '1s'), ['seed=2']).fingerprint);
  });

  it('leave nothing of an earlier position', () => {
    expect(moveControl(moveControl([], play, copies, 1), play, copies, 0)).toEqual(['config.replicas=1']);
    expect(resetControls(moveControl(['seed=2'], play, copies, 1), play)).toEqual(['seed=2']);
  });

  it('stand where the overrides put them', () => {
    expect(positionsWith([])).toEqual([1, 0]);
    expect(positionsWith(moveControl([], play, copies, 1))).toEqual([1, 1]);
    expect(positionsWith(['config.stabilize=1s'])).toEqual([null, 0]);
  });

  it('move together if they share a setting', () => {
    const text = TEXT.replace('  show:', '    Successors: { set: config.successors, values: [1, 2, 3] }\n  show:');
    const three = moveControl([], loaded(text).play, copies, 1);
    expect(loaded(text, three).play.controls.map(({ at }) => at)).toEqual([1, 1, 1]);
    expect(moveControl(three, loaded(text).play, copies, 0)).toEqual(['config.successors=2', 'config.replicas=1']);
  });

  it('do not stop a run whose overrides they would not fit', () => {
    const text = TEXT.replace(', config.successors: 2', '').replace('successors: 1', 'successors: 2');
    expect(() => loaded(text, ['config.successors=1'])).not.toThrow();
  });
});

it('a trial with changes by hand is the run of their branch', () => {
  const player = new Player(loaded(TEXT).plan);
  player.forward(10_000_000, 100_000);
  player.inject(
    { kind: 'crash', who: [{ kind: 'name', name: 'n3' }], restartAfterUs: null, guard: false },
    'crash',
    {},
  );
  player.forward(Infinity, 100_000);
  const { fingerprint, live } = tried(TEXT, [], player.timeline.injections);
  expect([fingerprint, live]).toEqual([player.simulation.fingerprint, 7]);
});

it('says where a mistake is', () => {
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
      return (error as Error).message.replace(/(one of: [^,]+,) .{60,}/, '$1 …');
    }
  };
  expect(mistakes.map(messageOf).join('\n')).toMatchInlineSnapshot(`
    "play.yaml:8:67: play.controls.Checks.values.0: config.fixFinger: found unknown key "fixFinger", expected one of: idBits, …
      hint: did you mean "fixFingers"?
    play.yaml:8:76: play.controls.Checks.values.2: config.stabilize: found "soon", expected a duration, a distribution such as { uniform: [15s, 45s] }, or off
    play.yaml:8:76: play.controls.Checks.values.2: found "5s", expected each value only once
    play.yaml:8:67: play.controls.Checks.values: found a list, expected at least two values
    play.yaml:8:13: play.controls.Checks: found a map with values, expected \`set\` with the path of a setting, such as config.stabilize
    play.yaml:12:11: play.controls.Copies.values.1: config.replicas: 3 needs successors: 2 or more, found 1
    play.yaml:13:10: play.show.0: found unknown metric "path lenght", expected one of: expectations met, …
      hint: did you mean "path length"?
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
