/** Two versions of a system side by side, where their states have other shapes or one of them breaks. */
import { describe, expect, test } from 'vitest';
import { findDifferences } from '../../sim/compare/differences.ts';
import { Lockstep, MAX_LOCKSTEP_CHECKSUMS, playableFromPlan } from '../../sim/compare/lockstep.ts';
import { digestRun, eventsBetween, firstDifference, type RunDigest } from '../../sim/compare/run-digest.ts';
import { StateComparison } from '../../sim/compare/states.ts';
import { defineSystem, type Plan, planOf, SECOND, Simulation } from '../../sim/index.ts';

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

function compared(left: Plan, right: Plan) {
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

const changesItsState = ticking((_, before: { count: number } | null) =>
  Object.assign(before ?? {}, { count: before ? 1 : 0 }),
);

describe('states', () => {
  test('are compared without the parts that only one version has', () => {
    const older = ticking((second) => ({ old: second, both: 0 }));
    const newer = ticking((second) => ({ both: second < 3 ? 0 : 1, young: second }));
    expect(compared(older, newer)).toEqual({
      second: 3,
      added: ['old', 'young'],
      differs: [{ path: 'both', left: 0, right: 1 }],
    });
  });

  test.each([null, 7])('may become %s', (state) => {
    const changing = ticking((second) => (second < 2 ? { old: 1 } : state));
    expect(
      compared(
        changing,
        ticking(() => ({})),
      ),
    ).toEqual({ second: 2, added: ['old'], differs: [{ path: '', left: state, right: {} }] });
  });

  test('that are lists stay lists', () => {
    expect(
      compared(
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
    expect([compared(still, moving).second, compared(moving, still).second]).toEqual([4, 4]);
  });

  test('are compared up to the moment at which a version breaks', () => {
    const same = { second: 2, added: [], differs: null };
    expect([compared(breaksAt(2), breaksAt(9)), compared(breaksAt(9), breaksAt(2))]).toEqual([same, same]);
  });

  test('are compared for as many moments as are asked for', () => {
    const comparison = comparisonOf(breaksAt(9), breaksAt(9));
    expect([comparison.play(2), comparison.left.simulation.nowUs]).toEqual([true, 2 * SECOND]);
  });
});

describe('differences', () => {
  test('are at most 100, or as many as are asked for, also in nested values', () => {
    const [left, right] = [0, 1].map((value) => [new Array(60).fill(value), new Array(60).fill(value), value]);
    expect(findDifferences(left, right).at(-1)).toEqual({ path: '1.39', left: 0, right: 1 });
    expect(findDifferences(left, right, 120).at(-1)?.path).toBe('1.59');
    expect(findDifferences(left, right, 121).at(-1)?.path).toBe('2');
  });

  test('tell null from a map, and have the keys of the left side first', () => {
    expect(findDifferences({ b: null, c: Number.NaN }, { a: 1, b: {}, c: Number.NaN })).toEqual([
      { path: 'b', left: null, right: {} },
      { path: 'a', left: undefined, right: 1 },
    ]);
  });
});

describe('runs in lockstep', () => {
  test('differ if one of them ends sooner', () => {
    const whole = breaksAt(9);
    const both = new Lockstep(playableFromPlan(whole), playableFromPlan({ ...whole, durationUs: 2 * SECOND }));
    both.play(2);
    expect([both.agreed, both.finished]).toEqual([3, false]);
    both.play();
    expect([both.agreed, both.diverged, both.left.last.length, both.right.last]).toEqual([3, true, 1, []]);
  });

  test('may differ before the first step', () => {
    const both = new Lockstep(playableFromPlan(ticking(() => 0)), playableFromPlan(ticking(() => 0, 2)));
    expect([both.agreed, both.diverged, both.finished]).toEqual([0, true, true]);
  });

  test('check all rules only if they are asked to, and a track always does', () => {
    const both = new Lockstep(playableFromPlan(changesItsState), playableFromPlan(changesItsState, true));
    both.play();
    expect([both.left, both.right].map(({ simulation }) => simulation.breakdown !== null)).toEqual([false, true]);
    expect(digestRun(changesItsState).events).toBe(2);
  });

  test('keep a megabyte of checks', () => {
    expect(MAX_LOCKSTEP_CHECKSUMS * 4).toBe(1024 * 1024);
  });
});

test('tracks may differ at their first check, or only in their number of events', () => {
  const track = (check: string, events: number): RunDigest => ({
    events,
    us: 0,
    fingerprint: '',
    trail: { every: 4, checks: [check] },
  });
  expect(firstDifference(track('a', 4), track('b', 4))).toEqual({ agreed: 0, differs: 4 });
  expect(firstDifference(track('a', 5), track('a', 6))).toEqual({ agreed: 4, differs: 6 });
});

test('the events between two numbers end with the run, and have no start behind the last number', () => {
  const numbers = (after: number, until: number) =>
    eventsBetween(
      ticking(() => 0, 2),
      after,
      until,
    ).events.map(({ number }) => number);
  expect([numbers(0, 1), numbers(10, 99)]).toEqual([[1], [11, 12]]);
});
