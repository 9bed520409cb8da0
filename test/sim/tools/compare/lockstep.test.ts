import { describe, expect, test } from 'vitest';
import { defineSystem, type Plan, planOf, SECOND } from '../../../../sim/index.ts';
import { Lockstep, playableFromPlan } from '../../../../sim/tools/compare/lockstep.ts';
import { digestRun } from '../../../../sim/tools/compare/run-digest.ts';
import { inLine } from '../../../support/lines-of.ts';
import { loadText } from '../../../support/load-text.ts';

const planWith = (rest: string): Plan =>
  loadText(`system: greeters\nduration: 10s\nnodes: 3\nnetwork: { latency: 20ms }\n${rest}\n`).plan;

const GREETING = 'script: [ { at: 2s, greet: { node: greeter-0, target: 1 } } ]';

test('a plan in lockstep with itself goes to the end, and has the checksums of a run alone', () => {
  // An event that starts a process counts twice.
  const plan = planWith('faults: { at: 2s, join: 1 }');
  const both = new Lockstep(playableFromPlan(plan), playableFromPlan(plan));
  both.play();
  const { events, nowUs: us, fingerprint } = both.left.simulation;
  expect(both).toMatchObject({ diverged: false, agreed: events });
  expect(digestRun(plan)).toMatchObject({ events, us, fingerprint, trail: both.checksums });
});

test('lockstep stops at the first event that differs, or at the time that it gets', () => {
  const until = (untilUs: number | undefined, other: Plan) => {
    const both = new Lockstep(playableFromPlan(planWith('')), playableFromPlan(other), untilUs);
    both.play(1);
    const kinds = [both.left, both.right].map(({ last, effects }) => [
      ...last.map(({ number, kind }) => `${number} ${kind}`),
      ...effects.map(({ process, effect }) => `${process} ${effect.kind}`),
    ]);
    both.play(4);
    const early = both.finished;
    both.play();
    const { agreed, diverged, checksums: checks } = both;
    return inLine({ kinds, early, agreed, diverged, checks: checks.checks.length, every: checks.every });
  };
  expect([
    until(undefined, planWith('')),
    until(3_000_000, planWith('')),
    until(undefined, planWith(GREETING)),
    until(1_000_000, planWith(GREETING)),
    until(undefined, planWith('config: { beat: 1500ms }')),
  ]).toMatchInlineSnapshot(`
    [
      "{ kinds: [[4 timer, 0 multicast, 0 setTimer], [4 timer, 0 multicast, 0 setTimer]], early: false, agreed: 114, diverged: false, checks: 114, every: 1 }",
      "{ kinds: [[4 timer, 0 multicast, 0 setTimer], [4 timer, 0 multicast, 0 setTimer]], early: false, agreed: 30, diverged: false, checks: 30, every: 1 }",
      "{ kinds: [[4 timer, 0 multicast, 0 setTimer], [4 timer, 0 multicast, 0 setTimer]], early: true, agreed: 6, diverged: true, checks: 7, every: 1 }",
      "{ kinds: [[4 timer, 0 multicast, 0 setTimer], [4 timer, 0 multicast, 0 setTimer]], early: true, agreed: 6, diverged: false, checks: 6, every: 1 }",
      "{ kinds: [[4 timer, 0 multicast, 0 setTimer], [4 timer, 0 multicast, 0 setTimer]], early: true, agreed: 3, diverged: true, checks: 4, every: 1 }",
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

const breaksAt = (at: number) =>
  ticking((second) => {
    if (second === at) throw new Error('no way');
    return 0;
  });

const changesItsState = ticking((_, before: { count: number } | null) =>
  Object.assign(before ?? {}, { count: before ? 1 : 0 }),
);

describe('runs in lockstep', () => {
  test('differ if one of them ends sooner', () => {
    const whole = breaksAt(9);
    const both = new Lockstep(playableFromPlan(whole), playableFromPlan({ ...whole, durationUs: 2 * SECOND }));
    both.play(2);
    expect(both.agreed).toBe(3);
    expect(both.finished).toBe(false);
    both.play();
    expect(both.agreed).toBe(3);
    expect(both.diverged).toBe(true);
    expect(both.left.last.length).toBe(1);
    expect(both.right.last).toEqual([]);
  });

  test('may differ before the first step', () => {
    const both = new Lockstep(playableFromPlan(ticking(() => 0)), playableFromPlan(ticking(() => 0, 2)));
    expect(both.agreed).toBe(0);
    expect(both.diverged).toBe(true);
    expect(both.finished).toBe(true);
  });

  test('check a plan with strict: false only if they are asked to, and a digest always does', () => {
    const lenient = { ...changesItsState, strict: false };
    const both = new Lockstep(playableFromPlan(lenient), playableFromPlan(lenient, true));
    both.play();
    expect([both.left, both.right].map(({ simulation }) => simulation.contractViolation !== null)).toEqual([
      false,
      true,
    ]);
    expect(digestRun(lenient).events).toBe(2);
  });
});
