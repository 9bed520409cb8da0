/** What the history of a run keeps of verdicts: corrected ones, first bad answers, and how long answers took. */
import { expect, test } from 'vitest';
import { concatValues } from '../../sim/engine/measure/columns.ts';
import { type Judgement, type PlanParts, planOf, Simulation, type System } from '../../sim/index.ts';
import { doing, type PuppetTypes, puppets } from '../support/engine/scripted-system.ts';
import { who } from './support/names.ts';

const S = 1_000_000;

function run(judge: object, parts: PlanParts): Simulation<PuppetTypes> {
  const system = { ...puppets, judge: { ...puppets.judge, ...judge } } as unknown as System<PuppetTypes>;
  const simulation = new Simulation(planOf(system, { durationUs: 20 * S, nodes: 3, ...parts }));
  simulation.run();
  return simulation;
}

test('a verdict that an earlier version gave otherwise is counted, and leaves the run as it was', () => {
  const actions = [1, 2, 3].map((second) => doing(second * S, 0, [], second === 3 ? 'bad' : 'done'));
  const verdict = (_: unknown, __: unknown, { outcome }: { outcome: { kind: string } }): Judgement =>
    outcome.kind === 'done' ? { verdict: 'wrong', formerly: 'correct' } : { verdict: 'wrong' };
  const now = run({ verdict }, { actions });
  expect(now.ended.corrected).toEqual({ 'correct → wrong': 2 });
  const before = run(
    { verdict: (...args: Parameters<typeof verdict>) => ({ verdict: verdict(...args).formerly ?? 'wrong' }) },
    { actions },
  );
  expect(before.ended.corrected).toEqual({});
  expect(now.fingerprint).toBe(before.fingerprint);
});

test('the first bad answer counts after the warm-up, and an aborted operation is none', () => {
  const actions = [
    doing(1 * S, 0, [], 'bad'),
    doing(4 * S, 1, []),
    { atUs: 5 * S, action: { kind: 'crash', who: who(1), restartAfterUs: null, guard: false } as const },
    doing(6 * S, 0, [], 'done'),
    doing(7 * S, 0, [], 'bad'),
    doing(8 * S, 0, [], 'bad'),
  ];
  expect(run({}, { actions, measureFromUs: 3 * S }).ended.firstBadUs).toEqual({ do: 7 * S });
  expect(run({}, { actions }).ended.firstBadUs).toEqual({ do: 1 * S });
});

test('the stretch of an answer is its time, divided by that of a round trip to the process that it found', () => {
  const stretch = {
    metric: 'stretch',
    found: ({ kind }: { kind: string }) => (kind === 'nobody' ? null : Number(kind)),
  };
  const found = (parts: PlanParts, ...outcomes: readonly string[]) => {
    const { ended } = run({ stretch }, { actions: outcomes.map((outcome) => doing(S, 0, [], outcome)), ...parts });
    return ended.measures.all.filter(({ name }) => name === 'stretch').flatMap((column) => [...concatValues([column])]);
  };
  // An answer at once takes no time. Nothing is measured without a process, or on the same host.
  expect(found({}, '1', '2', 'nobody', '0')).toEqual([0, 0]);
  expect(found({ settings: { perHost: 2 } }, '1', '2')).toEqual([0]);
  expect(found({ network: { latency: { kind: 'constant', us: 0 } } }, '1')).toEqual([]);
  // Paused for a second, with 50 ms each way.
  const pause = { atUs: S, action: { kind: 'pause', who: who(0), forUs: S } as const };
  expect(found({ actions: [pause, doing(S, 0, [], '1')] })).toEqual([10]);
});
