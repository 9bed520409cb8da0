import { describe, expect, test } from 'vitest';
import { defineSystem, type Plan, planOf, SECOND, Simulation } from '../../../../sim/index.ts';
import { factText, textContextOf } from '../../../../sim/steps/text.ts';
import { StateComparison } from '../../../../sim/tools/compare/states.ts';
import { inLine } from '../../../support/lines-of.ts';
import { loadText } from '../../../support/load-text.ts';

const planWith = (rest: string): Plan =>
  loadText(`system: greeters\nduration: 10s\nnodes: 3\nnetwork: { latency: 20ms }\n${rest}\n`).plan;

const GREETING = 'script: [ { at: 2s, greet: { node: greeter-0, target: 1 } } ]';

function compared(left: Plan, right: Plan, untilUs = 10_000_000): readonly string[] {
  const comparison = new StateComparison(
    (observer) => new Simulation(left, observer === undefined ? {} : { observer }),
    (observer) => new Simulation(right, observer === undefined ? {} : { observer }),
    untilUs,
  );
  while (comparison.play(1));
  const { found } = comparison;
  if (found === null) return [`the same up to ${comparison.left.simulation.nowUs / 1e6} s`];
  const context = textContextOf(comparison.left.simulation);
  const told = (side: typeof found.left) =>
    side.map(({ event, fact }) => `${event}: ${factText(fact, context)}`).join('; ');
  return [
    `greeter-${found.process} at ${found.us / 1e6} s: ${comparison.differencesOf(found.process).map(inLine).join(', ')}`,
    `left  ${told(found.left)}`,
    `right ${told(found.right)}`,
  ];
}

test('finds the first state that differs, and what happened to the process then', () => {
  expect(compared(planWith(''), planWith(''))).toEqual(['the same up to 10 s']);
  expect(compared(planWith(''), planWith(GREETING))).toEqual(['the same up to 10 s']);
  const crash = planWith('faults: [ { at: 3500ms, crash: greeter-2 } ]');
  expect(compared(planWith(''), crash, 3_600_000)).toEqual(['the same up to 3.6 s']);
  expect(compared(planWith(''), crash)).toMatchInlineSnapshot(`
    [
      "greeter-2 at 4 s: { path: beats, left: 4, right: 3 }",
      "left  42: timer of greeter-2: beat",
      "right ",
    ]
  `);
  expect(compared(planWith(''), planWith('faults: [ { at: 3s, join: 1 } ]'))).toMatchInlineSnapshot(`
    [
      "greeter-3 at 3 s: { path: , right: { starts: 1, beats: 0, heard: 0 } }",
      "left  ",
      "right 29: process 3 starts; 29: join 1",
    ]
  `);
  expect(compared(planWith(''), planWith('config: { beat: 1500ms }'))).toMatchInlineSnapshot(`
    [
      "greeter-0 at 1 s: { path: beats, left: 1, right: 0 }",
      "left  4: timer of greeter-0: beat",
      "right ",
    ]
  `);
});

/** One process, whose state is a function of the seconds so far. */
function ticking(stateAt: (second: number, before: never) => unknown, nodes = 1): Plan {
  const step = (before: unknown, ctx: { nowUs: number; setTimer(timer: { kind: string }, us: number): void }) => {
    ctx.setTimer({ kind: 'tick' }, SECOND);
    return stateAt(ctx.nowUs / SECOND, before as never);
  };
  const system = defineSystem({
    name: 'ticks',
    roles: {
      peer: { start: (_boot, _saved, ctx) => step(null, ctx), handle: (state, _input, ctx) => step(state, ctx) },
    },
  });
  return planOf(system, { nodes, durationUs: 5 * SECOND }) as unknown as Plan;
}

function comparisonOf(left: Plan, right: Plan): StateComparison {
  const runOf = (plan: Plan) => (observer?: object) => new Simulation(plan, observer === undefined ? {} : { observer });
  return new StateComparison(runOf(left), runOf(right), 5 * SECOND);
}

function compareVersions(left: Plan, right: Plan) {
  const comparison = comparisonOf(left, right);
  expect(comparison.play(99)).toBe(false);
  const { found, added } = comparison;
  const second = comparison.left.simulation.nowUs / SECOND;
  return { second, added: [...added], differs: found && comparison.differencesOf(found.process) };
}

const breaksAt = (at: number) =>
  ticking((second) => {
    if (second === at) throw new Error('no way');
    return 0;
  });

describe('states', () => {
  test('are compared without the parts that only one version has', () => {
    const older = ticking((second) => ({ old: second, both: 0 }));
    const newer = ticking((second) => ({ both: second < 3 ? 0 : 1, young: second }));
    expect(compareVersions(older, newer)).toEqual({
      second: 3,
      added: ['old', 'young'],
      differs: [{ path: 'both', left: 0, right: 1 }],
    });
  });

  test.each([null, 7])('may become %s', (state) => {
    const changing = ticking((second) => (second < 2 ? { old: 1 } : state));
    expect(
      compareVersions(
        changing,
        ticking(() => ({})),
      ),
    ).toEqual({ second: 2, added: ['old'], differs: [{ path: '', left: state, right: {} }] });
  });

  test('that are lists stay lists', () => {
    expect(
      compareVersions(
        ticking(() => []),
        ticking(() => ({})),
      ).differs,
    ).toEqual([{ path: '', left: [], right: {} }]);
  });

  test('differ at the start if one version has a process more', () => {
    const [one, two] = [1, 2].map((nodes) => ticking(() => 0, nodes));
    expect(comparisonOf(one, two).found).toMatchObject({
      us: 0,
      process: 1,
      left: [],
      right: [{ process: 1, event: 2 }],
    });
    expect(comparisonOf(two, one).statesOf(1)).toEqual([0, undefined]);
  });

  test('differ if only one of them changes', () => {
    const [still, moving] = [ticking(() => 0), ticking((second) => Math.floor(second / 4))];
    expect([compareVersions(still, moving).second, compareVersions(moving, still).second]).toEqual([4, 4]);
  });

  test('are compared up to the moment at which a version breaks', () => {
    const same = { second: 2, added: [], differs: null };
    expect([compareVersions(breaksAt(2), breaksAt(9)), compareVersions(breaksAt(9), breaksAt(2))]).toEqual([
      same,
      same,
    ]);
  });

  test('are compared for as many moments as are asked for', () => {
    const comparison = comparisonOf(breaksAt(9), breaksAt(9));
    expect(comparison.play(2)).toBe(true);
    expect(comparison.left.simulation.nowUs).toEqual(2 * SECOND);
  });
});
