import { describe, expect, test } from 'vitest';
import { Engine } from '../../../sim/engine/engine.ts';
import { type Action, planOf, Simulation, type TimedAction } from '../../../sim/index.ts';
import { at, MS, planFor } from '../../support/engine/scripted-runs.ts';
import {
  alarm,
  ask,
  doing,
  echo,
  inputsOf,
  logOf,
  type ScriptedTypes,
  scripted,
  tell,
} from '../../support/engine/scripted-system.ts';
import { who } from '../../support/engine/selectors.ts';

describe('a clock', () => {
  const MS = 1_000;
  const S = 1_000_000;

  type Timed = Pick<TimedAction, 'action'> & Partial<TimedAction>;

  function run(actions: readonly Timed[], perHost = 1): Simulation<ScriptedTypes> {
    const simulation = new Simulation(planOf(scripted, { durationUs: 20 * S, actions, settings: { perHost } }));
    simulation.run();
    return simulation;
  }

  const skew = (seconds: number, name: string | number, said: Partial<Extract<Action, { kind: 'skew' }>>): Timed => ({
    atUs: seconds * S,
    action: { kind: 'skew', who: who(name), offsetUs: 0, driftPpm: 0, forUs: null, ...said },
  });

  test('with an offset shows another time, but measures the same durations', () => {
    const simulation = run([skew(1, 0, { offsetUs: -300 * MS }), doing(2 * S, 0, [alarm(1, S)])]);
    expect(logOf(simulation, 0)).toEqual(['0.000 start 1', '1.700 do', '2.700 alarm 1']);
    expect(simulation.nowUs).toBe(20 * S);
  });

  test('that runs fast makes timers and time-outs fire early', () => {
    const times: number[] = [];
    const simulation = new Simulation(
      planOf(scripted, {
        durationUs: 20 * S,
        actions: [
          skew(1, 0, { driftPpm: 250_000 }),
          doing(5 * S, 0, [alarm(1, S), ask(1, { kind: 'silence', n: 2 }, 2 * S)]),
        ],
      }),
      { observer: { event: ({ kind, process, timeUs }) => process === 0 && /time/.test(kind) && times.push(timeUs) } },
    );
    simulation.run();
    // A second of its own lasts 0.8 s.
    expect(times).toEqual([5.8 * S, 6.6 * S]);
    // At 5 s it shows 1 + 4 · 1.25.
    expect(inputsOf(simulation, 0)).toEqual(['7.000 alarm 1', '8.000 timeout of 2 to 1']);
  });

  test('that runs slow makes them fire late', () => {
    const simulation = run([skew(0, 0, { driftPpm: -500_000 }), doing(2 * S, 0, [alarm(1, S), tell(1, 4)])]);
    expect(logOf(simulation, 0)).toEqual(['0.000 start 1', '1.000 do', '2.000 alarm 1']);
    expect(inputsOf(simulation, 1)).toEqual(['2.050 echo 4 from 0']);
  });

  test('is correct after the end of the last fault', () => {
    const simulation = run([
      skew(1, 0, { offsetUs: S, forUs: 4 * S }),
      skew(3, 0, { offsetUs: 2 * S, forUs: 4 * S }),
      ...[2, 4, 6, 8].map((seconds) => doing(seconds * S, 0, [])),
    ]);
    expect(logOf(simulation, 0).slice(1)).toEqual(['3.000 do', '7.000 do', '8.000 do', '8.000 do']);
  });

  test('belongs to the host: all its processes use it, and the fault counts the host once', () => {
    const simulation = run([skew(1, 'all', { offsetUs: S }), doing(2 * S, 0, []), doing(2 * S, 1, [])], 2);
    expect(logOf(simulation, 0)).toContain('3.000 do');
    expect(logOf(simulation, 1)).toContain('3.000 do');
    expect(simulation.faults[0].changed).toBe(1);
  });

  test('continues after a crash of the process', () => {
    const simulation = run([
      skew(1, 0, { offsetUs: S }),
      { atUs: 2 * S, action: { kind: 'crash', who: who(0), restartAfterUs: S, guard: false } },
      doing(4 * S, 1, [ask(0, echo(1))]),
    ]);
    expect(logOf(simulation, 0)).toEqual(['4.000 start 2', '5.150 asked to echo 1 by 1']);
  });
});

test('a clock is right to the microsecond from the end of its skew on', () => {
  const engine = new Engine(planFor({ actions: [at(1, 'skew', { nodes: 'p0', by: '1s', for: '1ms' })] }), {});
  engine.begin();
  const shownAt = (us: number) => {
    engine.advance(us, Infinity);
    return engine.members.localUs(0, us);
  };
  expect([2 * MS - 1, 2 * MS, 9 * MS].map(shownAt)).toEqual([1_002 * MS - 1, 2 * MS, 9 * MS]);
});
