import { describe, expect, test } from 'vitest';
import type { Action } from '../../../sim/index.ts';
import { faultsReport } from '../../../sim/report/faults.ts';
import { clerksRun } from '../../support/systems/clerks.ts';

const CRASH: Action = { kind: 'crash', who: [{ kind: 'name', name: '1' }], restartAfterUs: null, guard: false };

describe('a fault that changed nothing', () => {
  const FAULTS = `faults:
  - { at: 2s, crash: 0 }
  - { at: 2s, crash: 1 }
  - { at: 3s, crash: 1 }
  - { after-event: 999, crash: 1 }
  - { rate: 0, crash: 1 }
  - { rate: 1/1000h, crash: 1 }
`;

  test('has its reason, also if the run stops between two events of one instant', () => {
    const simulation = clerksRun(FAULTS, '1999ms');
    simulation.step();
    simulation.inject(CRASH, 'by hand');
    expect(faultsReport(simulation).map(({ line, nothingBecause }) => [line, nothingBecause])).toEqual([
      [4, null],
      [5, 'it did not happen'],
      [6, 'it was due at 3s, after the end'],
      [7, 'the run ended before event 999'],
      [8, 'with a rate of 0/s, it never happened in this run'],
      [9, 'with a rate of 2.778e-7/s, it never happened in this run'],
      [null, null],
    ]);
  });

  test('is not said to be after the end if an earlier entry has delayed it', () => {
    const faults =
      'faults: [ { after-event: 998, crash: 0 }, { after-event: 999, at: 2s, keep-time: true, crash: 1 } ]';
    expect(faultsReport(clerksRun(faults)).map(({ nothingBecause }) => nothingBecause)).toEqual([
      'the run ended before event 998',
      'it waited for the "after-event" of an earlier entry',
    ]);
  });

  test('is random only if it has a rate', () => {
    const simulation = clerksRun(FAULTS, '1s');
    simulation.inject(CRASH, 'by hand');
    expect(faultsReport(simulation).map(({ isRandom }) => isRandom)).toEqual([
      ...[false, false, false, false],
      ...[true, true],
      false,
    ]);
  });
});
