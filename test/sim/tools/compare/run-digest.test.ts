import { expect, test } from 'vitest';
import { defineSystem, type Plan, planOf, SECOND, Simulation } from '../../../../sim/index.ts';
import { digestRun, eventsBetween, firstDifference, type RunDigest } from '../../../../sim/tools/compare/run-digest.ts';
import { loadText } from '../../../support/load-text.ts';

const planWith = (rest: string): Plan =>
  loadText(`system: greeters\nduration: 10s\nnodes: 3\nnetwork: { latency: 20ms }\n${rest}\n`).plan;

const GREETING = 'script: [ { at: 2s, greet: { node: greeter-0, target: 1 } } ]';

test('digests of two runs differ between two checks', () => {
  const digest = (checks: readonly string[], every = 1, changes: Partial<RunDigest> = {}): RunDigest => ({
    events: checks.length * every,
    us: 0,
    fingerprint: checks.join(''),
    trail: { every, checks },
    ...changes,
  });
  expect(firstDifference(digest(['a', 'b', 'c']), digest(['a', 'b', 'c']))).toBeNull();
  expect(firstDifference(digest(['a', 'b', 'c']), digest(['a', 'x', 'c']))).toEqual({ agreed: 1, differs: 2 });
  expect(firstDifference(digest(['a', 'b', 'c']), digest(['a', 'b']))).toEqual({ agreed: 2, differs: 3 });
  expect(firstDifference(digest(['a', 'b']), digest(['a', 'b', 'c']))).toEqual({ agreed: 2, differs: 3 });
  // Every second check of the finer one counts.
  expect(firstDifference(digest(['a', 'b', 'c', 'd']), digest(['b', 'd'], 2, { fingerprint: 'abcd' }))).toBeNull();
  expect(firstDifference(digest(['a', 'b', 'c', 'd']), digest(['b', 'x'], 2))).toEqual({ agreed: 2, differs: 4 });
  expect(firstDifference(digest(['a', 'b']), digest(['a', 'b'], 1, { fingerprint: 'x' }))).toEqual({
    agreed: 2,
    differs: 2,
  });
});

test('a digest ends at a time or after some events, and its events can be listed', () => {
  const plan = planWith(GREETING);
  const alone = new Simulation(plan);
  alone.run();
  expect(digestRun(plan)).toMatchObject({ events: alone.events, us: 10_000_000, fingerprint: alone.fingerprint });
  expect(digestRun(plan, 1_000_000).us).toBe(1_000_000);
  expect(digestRun(plan, undefined, 7)).toMatchObject({ events: 10, trail: { every: 1 } });
  expect(digestRun(plan, undefined, 7).trail.checks).toHaveLength(10);
  const { events, simulation } = eventsBetween(plan, 5, 9);
  expect(events.map(({ number }) => number)).toEqual([6, 7, 8, 9]);
  expect(simulation.events).toBe(9);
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

test('digests may differ at their first check, or only in their number of events', () => {
  const digest = (check: string, events: number): RunDigest => ({
    events,
    us: 0,
    fingerprint: '',
    trail: { every: 4, checks: [check] },
  });
  expect(firstDifference(digest('a', 4), digest('b', 4))).toEqual({ agreed: 0, differs: 4 });
  expect(firstDifference(digest('a', 5), digest('a', 6))).toEqual({ agreed: 4, differs: 6 });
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
