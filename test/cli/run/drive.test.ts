import { describe, expect, test } from 'vitest';
import { drive, playAll } from '../../../cli/run/drive.ts';
import { InputError, InternalError } from '../../../loader/process/errors.ts';
import { withRunErrors } from '../../../loader/process/run-errors.ts';
import { SetupError, Simulation, SimulationError } from '../../../sim/index.ts';
import { inShell } from '../../support/cli/fake-shell.ts';
import { withShell } from '../../support/cli/outside.ts';
import { GOSSIP, planFrom } from '../../support/sim/recordings.ts';

describe('what goes wrong in a run', () => {
  const simulation = new Simulation(planFrom(GOSSIP));
  const thrown = (error: unknown, run: Parameters<typeof withRunErrors>[0]) => {
    try {
      return withRunErrors(run, 'a.yaml', () => {
        throw error;
      });
    } catch (problem) {
      return problem;
    }
  };

  test('is a mistake of the user, or a defect with its place', () => {
    const run = { seed: '7' };
    expect(thrown(new SetupError('too many'), run)).toEqual(new InputError('a.yaml: too many'));
    expect(thrown(new SimulationError('at event 3'), run)).toEqual(new InternalError('at event 3'));
    expect(thrown(new Error('oh'), run)).toEqual(new InternalError('oh (seed 7)'));
    expect(thrown('oh', simulation)).toEqual(new InternalError('oh (event 6, at 0 us, seed 7)'));
  });
});

test.each([
  ['fast', () => 0.01],
  ['slow from the start', () => 400],
  ['suddenly slow', (nowMs: number) => (nowMs < 200 ? 0.01 : 20)],
])('a run whose events are %s shows progress and checks for signals every second', async (_, eventMs) => {
  const ticksMs = [0];
  let nowMs = 0;
  const runUntil = (_: number, count: number) => {
    for (let event = 0; event < count; event++) nowMs += eventMs(nowMs);
    return ticksMs.length <= 20 ? count : 0;
  };
  const options = { limitUs: 1, onTick: () => ticksMs.push(nowMs), file: 'a.yaml' };
  await withShell((shell) => drive({ runUntil } as Simulation, options, { ...shell, nowMs: () => nowMs }));
  const batchesMs = ticksMs.slice(1).map((ms, at) => ms - ticksMs[at]);
  expect(batchesMs).toHaveLength(20);
  expect(Math.max(...batchesMs)).toBeLessThan(1_000);
  // Much shorter batches would spend their time between the events.
  expect(batchesMs.at(-1)).toBeGreaterThan(5);
});

test('parts are played one after the other, up to a signal', async () => {
  const played: string[] = [];
  const part = (name: string, times: number) => () => {
    played.push(name);
    return played.filter((each) => each === name).length < times;
  };
  await inShell(async (shell) => {
    expect(await playAll([part('a', 2), part('b', 1)], shell)).toBeNull();
    return 0;
  });
  expect(played).toEqual(['a', 'a', 'b']);
  await inShell(
    async (shell) => {
      expect(await playAll([part('c', 9), part('d', 9)], shell)).toBe('SIGINT');
      return 0;
    },
    { signal: { name: 'SIGINT', afterTurns: 2 } },
  );
  expect(played.slice(3)).toEqual(['c', 'c']);
});
