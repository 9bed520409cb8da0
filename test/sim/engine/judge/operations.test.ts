import { describe, expect, test } from 'vitest';
import { type OperationRecord, planOf, Simulation, type TimedAction } from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import { at, joins, S } from '../../../support/engine/scripted-runs.ts';
import {
  alarm,
  doing,
  inputsOf,
  remark,
  type ScriptedTypes,
  scripted,
} from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

type Timed = Pick<TimedAction, 'action'> & Partial<TimedAction>;

function run(actions: readonly Timed[], system = scripted, seed = 1): Simulation<ScriptedTypes> {
  const simulation = new Simulation(planOf(system, { seed, durationUs: 10 * S, actions }), { freeze: true });
  simulation.run();
  return simulation;
}

const done = (id: number, outcome = 'done') =>
  effect<ScriptedTypes>('complete', { target: id, value: { kind: outcome } });
const nap = (atUs: number): Timed => ({
  atUs,
  action: { kind: 'operation', name: 'nap', node: who(0), arguments: {} },
});

describe('an operation', () => {
  test('is judged by the judge’s states at its start and its end', () => {
    const simulation = run([
      doing(1 * S, 0, []),
      doing(2 * S, 1, [done(99)]),
      doing(3 * S, 0, [remark(1), done(0)], 'bad'),
    ]);
    const [first, second, third] = simulation.history;
    expect(first).toEqual({
      id: 0,
      issuer: 0,
      operation: { kind: 'do', effects: [], outcome: null },
      startUs: 1 * S,
      endUs: 3 * S,
      status: 'completed',
      outcome: { kind: 'done' },
      // The judge had seen nothing when the first began, and three beginnings and a note when the third did.
      judgement: { verdict: 'correct', measures: { seen: 0 } },
      startSequence: 0,
      scripted: true,
    });
    expect(second).toMatchObject({ id: 1, status: 'pending', endUs: null, outcome: null, judgement: null });
    expect(third).toMatchObject({ id: 2, status: 'completed', judgement: { verdict: 'wrong', measures: { seen: 2 } } });
    expect(simulation.world.pending()).toEqual([second]);
    expect(simulation.judged).toEqual(['1.000 0 began 0', '2.000 1 began 1', '3.000 0 began 2', '3.000 0 noted 1']);
  });

  test('ends once: later outcomes are ignored', () => {
    const simulation = run([doing(1 * S, 0, [], 'done'), doing(2 * S, 0, [done(0, 'bad')])]);
    expect(simulation.history[0]).toMatchObject({ endUs: 1 * S, outcome: { kind: 'done' } });
  });

  test('is aborted when its process ends, by a crash, an exit or its host, and only then', () => {
    const ended: (readonly [number, string])[] = [];
    const simulation = new Simulation(
      planOf(scripted, {
        nodes: 4,
        durationUs: 10 * S,
        actions: [
          ...[0, 1, 2, 3, 0].map((node) => doing(1 * S, node, [])),
          at(2_000, 'crash', { nodes: 0, restart: '1s' }),
          at(3_000, 'leave', 1),
          at(4_000, 'crashHost', 2),
          doing(5 * S, 0, [done(0)]),
        ],
      }),
      { observer: { ended: ({ id, judgement }: OperationRecord) => ended.push([id, judgement?.verdict ?? '']) } },
    );
    simulation.run();
    expect(simulation.history.map(({ status, endUs }) => [status, endUs === null ? null : endUs / S])).toEqual([
      ['aborted', 2],
      ['aborted', 3],
      ['aborted', 4],
      ['pending', null],
      ['aborted', 2],
      ['pending', null],
    ]);
    expect(simulation.history[0].judgement).toEqual({ verdict: 'aborted' });
    expect(ended).toEqual([0, 4, 1, 2].map((id) => [id, 'aborted']));
  });

  test('that is a step is neither recorded nor judged', () => {
    const simulation = run([nap(1 * S), nap(2 * S)]);
    expect(inputsOf(simulation, 0)).toEqual(['1.000 step', '2.000 step']);
    expect(simulation.history).toEqual([]);
    expect(simulation.judged).toEqual([]);
    expect(simulation.faults.map(({ isFault, changed }) => [isFault, changed])).toEqual([
      [false, 1],
      [false, 1],
    ]);
  });
});

describe('the judge', () => {
  test('begins after the first starts, and observes each watched change before the effects of the step', () => {
    const simulation = run([
      doing(1 * S, 0, [alarm(1, S, 'bell'), alarm(2, S)]),
      at(3_000, 'crash', { nodes: 0, restart: '1s' }),
      joins(5_000),
    ]);
    expect(simulation.judged).toEqual([
      '1.000 0 began 0',
      '2.000 0 changed: 2.000 bell 1',
      '3.000 0 down',
      '4.000 0 started',
      '5.000 2 started',
    ]);
  });

  test('sees the first state of a process when it starts', () => {
    const seen: unknown[] = [];
    const system = {
      ...scripted,
      judge: {
        ...scripted.judge,
        observe: (...args: Parameters<typeof scripted.judge.observe>) => {
          const [, observation, world] = args;
          if (observation.kind === 'started') seen.push(world.process(observation.address).state);
          return scripted.judge.observe(...args);
        },
      },
    };
    run([at(3_000, 'crash', { nodes: 0, restart: '1s' })], system);
    expect(seen).toEqual([{ log: ['4.000 start 2'] }]);
  });
});

test('the summary contains sent messages and up times', () => {
  const simulation = run([at(2_000, 'crash', { nodes: 0, restart: '3s' }), joins(6_000), at(9_000, 'leave', 2)]);
  // 2 + 5 of the first, 10 of the second, 3 of the third.
  expect(simulation.summary().processUpUs).toBe(20 * S);
  expect(simulation.lastDisturbanceUs).toBe(9 * S);
});
