import { describe, expect, test } from 'vitest';
import { type Plan, SECOND, Simulation } from '../../../../sim/index.ts';
import {
  checkTime,
  eventBudget,
  OutOfTime,
  runWithin,
  unlessOutOfTime,
} from '../../../../sim/tools/runs/time-limit.ts';
import { loadText } from '../../../support/load-text.ts';

const planWith = (keys: string): Plan => loadText(`{ system: greeters, duration: 40s, nodes: 2, ${keys} }`).plan;

describe('the time', () => {
  test('is asked for during a run, which ends after the given number of events', () => {
    const simulation = new Simulation(planWith('config: { beat: 10ms }'));
    const hasTime = () => true;
    expect(() => runWithin(new Simulation(simulation.plan), 40 * SECOND, 2_100, () => false)).toThrow(OutOfTime);
    expect(runWithin(simulation, 40 * SECOND, 2_100, hasTime)).toBe(2_100);
    expect(runWithin(simulation, 40 * SECOND, 0, hasTime)).toBe(0);
    expect(runWithin(simulation, simulation.nowUs - 1, 9, hasTime)).toBe(0);
    expect(() => checkTime(simulation, () => false)).not.toThrow();
  });

  test('of a budget ends with its last event, and a start counts as 1,000', () => {
    const hasTime = eventBudget(1_003);
    expect([hasTime(), hasTime(2), hasTime(1)]).toEqual([true, true, false]);
  });

  test('is the only reason for no result', () => {
    const throwing = (error: Error) => () => {
      throw error;
    };
    expect([unlessOutOfTime(() => 7), unlessOutOfTime(throwing(new OutOfTime()))]).toEqual([7, null]);
    expect(() => unlessOutOfTime(throwing(new Error('other')))).toThrow('other');
  });
});
