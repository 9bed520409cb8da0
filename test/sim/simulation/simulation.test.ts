import { describe, expect, test } from 'vitest';
import { RecordedDraws } from '../../../sim/engine/recorded-draws.ts';
import { Simulation } from '../../../sim/index.ts';
import { at, does, fault, MS, planFor, runToEnd, withProperty } from '../../support/engine/scripted-runs.ts';
import { alarm } from '../../support/engine/scripted-system.ts';

describe('a run', () => {
  test('is finished when it has reached its duration, and does not go back in time', () => {
    const run = new Simulation(planFor({ durationUs: 10 * MS, actions: [does(5, 0), does(10, 0), does(11, 0)] }));
    const seen = (handled: number) => [handled, run.nowUs, run.finished];
    expect(seen(run.runUntil(10 * MS - 1))).toEqual([1, 10 * MS - 1, false]);
    expect(seen(run.runUntil(0))).toEqual([0, 10 * MS - 1, false]);
    expect(seen(run.runUntil(Infinity, 1))).toEqual([1, 10 * MS, false]);
    expect(seen(run.runUntil(Infinity))).toEqual([0, 10 * MS, true]);
  });

  test('makes its last check once, and again after a change by hand at its end', () => {
    let checks = 0;
    const counting = withProperty((world) => world.nowUs >= 0 && ++checks > 0);
    // The record of recoveries would call the check too.
    const run = runToEnd(counting, { recoveries: false });
    run.run();
    expect(checks).toBe(2);
    run.inject(fault('heal', 'all'), 'heal');
    expect(checks).toBe(2);
    expect(run.finished).toBe(false);
    run.run();
    expect(checks).toBe(3);
    expect(run.finished).toBe(true);
  });

  test('has an arrival of a Poisson process exactly at the end of its window', () => {
    const faultRates = [{ action: fault('heal', 'all'), perSecond: 5 }];
    const firstUs = new Simulation(planFor({ faultRates })).nextEventUs;
    const struck = (untilUs: number) => runToEnd({ faultRates: [{ ...faultRates[0], untilUs }] }).faults[0].struck;
    expect([struck(firstUs - 1), struck(firstUs)]).toEqual([0, 1]);
  });

  test('repeats a change by hand at its recorded time, also with fewer events before it', () => {
    const actions = [does(1, 0, alarm(1, MS)), { ...at(0, 'crash', 'p1'), afterEvent: 4 }];
    const [plan, draws] = [planFor({ actions }), new RecordedDraws()];
    const first = new Simulation(plan, { draws });
    first.step();
    const { currentAction: act } = draws;
    first.run();
    const crashUs = (without: readonly unknown[]) => {
      draws.replayWith({ without: new Set(without) });
      const run = new Simulation(plan);
      run.setDraws(draws);
      run.run();
      return run.world.process(1).stoppedAtUs;
    };
    expect([crashUs([]), crashUs([act]), crashUs([draws.currentAction])]).toEqual([2 * MS, 2 * MS + 1, null]);
  });
});
