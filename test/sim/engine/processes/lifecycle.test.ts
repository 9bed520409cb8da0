/** Processes and hosts crash, exit, pause, and start again. */
import { describe, expect, test } from 'vitest';
import { indices } from '../../../../sim/base/collections.ts';
import { type Context, passOn, type Simulation } from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import { at, does, joins, MS, type RunSpec, runToEnd, S } from '../../../support/engine/scripted-runs.ts';
import {
  alarm,
  ask,
  echo,
  inputsOf,
  logOf,
  remark,
  type ScriptedTypes,
  scripted,
  tell,
} from '../../../support/engine/scripted-system.ts';
import { any, who } from '../../../support/engine/selectors.ts';

type Actions = NonNullable<RunSpec['actions']>;

const run = (actions: Actions, spec: RunSpec = {}) =>
  runToEnd({ nodes: 3, durationUs: 20 * S, actions, ...spec }, { freeze: true });
const crash = (ms: number, nodes: string, restart?: string) => at(ms, 'crash', { nodes, restart });
const crashHost = (ms: number, nodes: string, restart?: string) => at(ms, 'crashHost', { nodes, restart });
const pause = (ms: number, length?: string) => at(ms, 'pause', { nodes: 'p0', for: length });

function statusOf({ world }: Simulation, address: number): string {
  const { status, incarnation, startedAtUs } = world.process(address);
  return `${status}, start ${incarnation} at ${startedAtUs / MS}ms`;
}

describe('a crash', () => {
  test('loses the state and the timers, but not the saved data', () => {
    const before = does(0, 0, alarm(1, 500 * MS), alarm(2, 1_500 * MS), effect('save', { value: { boots: 10 } }));
    const simulation = run([before, crash(1_000, 'p0', '200ms'), does(2_000, 1, tell(0, 7))]);
    expect(logOf(simulation, 0)).toEqual(['1.200 start 11', '2.050 echo 7 from 1']);
  });

  test('keeps the final state visible', () => {
    const simulation = run([does(0, 0, alarm(1, 500 * MS), alarm(2, 2 * S)), crash(1_000, 'p0')]);
    expect(inputsOf(simulation, 0)).toEqual(['0.500 alarm 1']);
    expect(simulation.timersOf(0)).toEqual([]);
    expect(simulation.world.alive(0)).toBe(false);
  });

  test('is followed by a start with the boot value that the system chooses', () => {
    const simulation = run([crash(1, 'p0', '1ms')], { system: { membership: { reboot: () => 'again' } } });
    expect(logOf(simulation, 0)).toEqual(['0.002 start 2 again']);
  });

  test('of a newcomer is handled by the service manager of its role', () => {
    const simulation = run([joins(1), crash(2, 'all')], { supervise: [{ who: who('extra'), afterUs: 3 * MS }] });
    expect(statusOf(simulation, 0)).toBe('down, start 1 at 0ms');
    expect(statusOf(simulation, 3)).toBe('up, start 2 at 5ms');
  });

  test('is handled by the same service manager each time, even if it is for `any`', () => {
    const supervised = indices(10).map((seed) => {
      const simulation = run([crash(1, 'all'), crash(3, 'all')], { supervise: [{ who: any(2), afterUs: MS }], seed });
      const restarted = indices(3).filter((address) => statusOf(simulation, address) === 'up, start 3 at 4ms');
      expect(restarted).toHaveLength(2);
      return restarted.join();
    });
    expect(new Set(supervised).size).toBeGreaterThan(1);
  });
});

describe('an exit', () => {
  test('outlasts a restart of all processes, and the other effects of its step still happen', () => {
    const last = does(1, 0, effect('exit'), tell(1, 7), alarm(8, 1), remark(3));
    const simulation = run([last, at(2, 'restart', 'all')]);
    expect(statusOf(simulation, 0)).toBe('gone, start 1 at 0ms');
    expect(inputsOf(simulation, 0)).toEqual([]);
    expect(inputsOf(simulation, 1)).toEqual(['0.051 echo 7 from 0']);
    expect(simulation.history[0].status).toBe('completed');
    expect(simulation.judged).toContain('0.001 0 noted 3');
  });

  test('ends with a restart that names the process', () => {
    const simulation = run([does(1, 0, effect('exit')), at(2, 'restart', 'p0')]);
    expect(statusOf(simulation, 0)).toBe('up, start 2 at 2ms');
  });

  test('at the start removes the timers of that step', () => {
    const start = (_: unknown, __: unknown, ctx: Context<ScriptedTypes>) => {
      passOn([alarm(1, 5), tell(0, 1), effect('exit')], ctx);
      return { log: [] };
    };
    const simulation = run([joins(1)], { system: { roles: { ...scripted.roles, extra: { machine: { start } } } } });
    expect(inputsOf(simulation, 0)).toEqual(['0.051 echo 1 from 3']);
    expect(simulation.judged).toEqual(['0.001 3 started', '0.001 3 gone']);
  });

  test.each([
    ['a restart', at(2, 'restart', 'p0'), 'up, start 2 at 2ms'],
    ['the start of its host', crashHost(2, 'p0', '1ms'), 'gone, start 1 at 0ms'],
  ])('in a system whose processes return, and then %s', (_, action, status) => {
    const simulation = run([at(1, 'leave', 'p0'), action], { system: { membership: { returns: true } } });
    expect(statusOf(simulation, 0)).toBe(status);
  });
});

describe('a host', () => {
  const shared = { nodes: 4, settings: { perHost: 2 } };

  test('crashes and restarts with all its processes, including newcomers', () => {
    const simulation = run([joins(1, { host: 'host-0' }), crashHost(2, 'p0', '3s')], shared);
    expect(indices(5).map((address) => logOf(simulation, address)[0])).toEqual([
      '3.002 start 2',
      '3.002 start 2',
      '0.000 start 1',
      '0.000 start 1',
      '3.002 start 2',
    ]);
  });

  test('that is down delays the restart of a process', () => {
    const simulation = run([crash(1, 'p0', '2ms'), crashHost(2, 'host-0'), at(5, 'restartHost', 'p1')], shared);
    expect(statusOf(simulation, 0)).toBe('up, start 2 at 5ms');
  });

  test('that was restarted by hand and crashes again stays down for the time of the second crash', () => {
    const simulation = run([crashHost(1, 'p0', '4ms'), at(2, 'restartHost', 'p0'), crashHost(3, 'p0', '4ms')]);
    expect(statusOf(simulation, 0)).toBe('up, start 3 at 7ms');
  });
});

describe('a pause', () => {
  test('delays all inputs, and delivers them in order afterwards', () => {
    const simulation = run([
      does(0, 0, alarm(1, 1_500 * MS), alarm(2, 1_120 * MS), ask(2, { kind: 'slowly', n: 3, us: 900 * MS }, 5 * S)),
      pause(1_000, '2s'),
      does(1_200, 1, tell(0, 4), ask(0, echo(5), 5 * S)),
      does(1_300, 0),
      at(2_000, 'leave', 'p0'),
    ]);
    expect(logOf(simulation, 0).slice(2)).toEqual([
      '3.000 echoed 3 for 3 from 2',
      '3.000 alarm 2',
      '3.000 echo 4 from 1',
      '3.000 do',
      '3.000 asked to echo 5 by 1',
      '3.000 alarm 1',
      '3.000 leave',
    ]);
  });

  test('delivers waiting inputs before those that arrive when it ends', () => {
    const simulation = run([
      pause(1),
      does(1, 1, tell(0, 1), tell(0, 2)),
      at(200, 'resume', 'p0'),
      does(150, 1, tell(0, 3)),
    ]);
    expect(inputsOf(simulation, 0)).toEqual([1, 2, 3].map((n) => `0.200 echo ${n} from 1`));
  });

  test('right after another pause keeps the inputs that still wait', () => {
    const simulation = run([pause(1), does(1, 1, tell(0, 1), tell(0, 2)), at(200, 'resume', 'p0'), pause(200, '1s')]);
    expect(inputsOf(simulation, 0)).toEqual([1, 2].map((n) => `1.200 echo ${n} from 1`));
  });

  test('leaves a process live for judges and selectors', () => {
    expect(run([pause(1)]).world.alive(0)).toBe(true);
  });
});
