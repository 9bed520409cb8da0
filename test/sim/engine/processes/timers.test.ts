import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import { at, does, MS, planFor, runToEnd, S } from '../../../support/engine/scripted-runs.ts';
import { alarm, inputsOf } from '../../../support/engine/scripted-system.ts';

const cancel = (name: string, id: number) => effect<never>('cancelTimer', { name, target: id });

describe('timers', () => {
  test('are known by kind and id: setting one that is set moves it', () => {
    const sets = [alarm(1, 100 * MS), alarm(2, 200 * MS), alarm(1, 300 * MS), alarm(1, 250 * MS, 'bell')];
    const run = runToEnd({ actions: [does(0, 0, ...sets, cancel('bell', 2), cancel('alarm', 5))] });
    expect(inputsOf(run, 0)).toEqual(['0.200 alarm 2', '0.250 bell 1', '0.300 alarm 1']);
  });

  test('can be moved even if their id is NaN', () => {
    const run = runToEnd({ actions: [does(0, 0, alarm(Number.NaN, MS), alarm(Number.NaN, 2 * MS))] });
    expect(inputsOf(run, 0)).toEqual(['0.002 alarm NaN']);
  });

  test('that have fired during a pause can still be cancelled or moved', () => {
    const run = runToEnd({
      actions: [
        does(0, 0, alarm(1, 10 * MS), alarm(2, 11 * MS), alarm(3, 12 * MS), alarm(1, 13 * MS, 'bell')),
        at(1, 'pause', { nodes: 'p0', for: '19ms' }),
        does(2, 0, cancel('alarm', 1), alarm(2, S)),
      ],
    });
    expect(inputsOf(run, 0)).toEqual(['0.020 alarm 3', '0.020 bell 1', '1.020 alarm 2']);
  });

  test('are listed, soonest first', () => {
    const run = new Simulation(
      planFor({ actions: [does(0, 0, alarm(1, 900), alarm(2, 300), alarm(3, 900), alarm(4, 0))] }),
    );
    run.step();
    expect(run.timersOf(0).map(({ id, firesAtUs }) => `${id} at ${firesAtUs}`)).toEqual([
      '4 at 0',
      '2 at 300',
      '1 at 900',
      '3 at 900',
    ]);
  });
});
