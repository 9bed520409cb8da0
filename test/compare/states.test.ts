/** The tools of `diff` and `verify`, with runs that differ at a known moment. */
import { expect, test } from 'vitest';
import { Lockstep, playableFromPlan } from '../../sim/compare/lockstep.ts';
import { digestRun, eventsBetween, firstDifference, type RunDigest } from '../../sim/compare/run-digest.ts';
import { StateComparison } from '../../sim/compare/states.ts';
import { type Plan, Simulation } from '../../sim/index.ts';
import { factText, textContextOf } from '../../sim/steps/text.ts';
import { inLine } from '../support/lines-of.ts';
import { loadText } from '../support/load-text.ts';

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

test('tracks of two runs differ between two checks', () => {
  const track = (checks: readonly string[], every = 1, changes: Partial<RunDigest> = {}): RunDigest => ({
    events: checks.length * every,
    us: 0,
    fingerprint: checks.join(''),
    trail: { every, checks },
    ...changes,
  });
  expect(firstDifference(track(['a', 'b', 'c']), track(['a', 'b', 'c']))).toBeNull();
  expect(firstDifference(track(['a', 'b', 'c']), track(['a', 'x', 'c']))).toEqual({ agreed: 1, differs: 2 });
  expect(firstDifference(track(['a', 'b', 'c']), track(['a', 'b']))).toEqual({ agreed: 2, differs: 3 });
  expect(firstDifference(track(['a', 'b']), track(['a', 'b', 'c']))).toEqual({ agreed: 2, differs: 3 });
  // Every second check of the finer one counts.
  expect(firstDifference(track(['a', 'b', 'c', 'd']), track(['b', 'd'], 2, { fingerprint: 'abcd' }))).toBeNull();
  expect(firstDifference(track(['a', 'b', 'c', 'd']), track(['b', 'x'], 2))).toEqual({ agreed: 2, differs: 4 });
  expect(firstDifference(track(['a', 'b']), track(['a', 'b'], 1, { fingerprint: 'x' }))).toEqual({
    agreed: 2,
    differs: 2,
  });
});

test('a track ends at a time or after some events, and its events can be listed', () => {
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
