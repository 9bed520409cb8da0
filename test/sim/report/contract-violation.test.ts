import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { defineMachine, type System } from '../../../sim/protocol.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { ask, clerks, clerksPlan, does, script } from '../../support/systems/clerks.ts';

const ABOUT = { title: 'A test', file: 'a.yaml', overrides: [] };

describe('a contract violation', () => {
  function brokenWith(parts: Partial<System>, lines = '') {
    const simulation = new Simulation({ ...clerksPlan(lines), system: { ...clerks, ...parts } });
    simulation.runUntil(simulation.plan.durationUs);
    return reportOf(simulation, { ...ABOUT, cutShort: 'interrupted' });
  }
  const fail = () => {
    throw new Error('a defect');
  };
  const FAINT = script(does('2s', 'faint'));

  test('fails the run, and names the process and its input', () => {
    expect(brokenWith({}, FAINT)).toMatchObject({
      result: 'failed',
      run: { ending: 'broken' },
      values: [],
      breakdown: { process: 'clerk-0', input: 'client → clerk-0: faint', timeUs: 2_000_000 },
    });
  });

  test('has the default text of the input if the system cannot describe it', () => {
    expect(brokenWith({ describe: { operation: fail } }, FAINT).breakdown?.input).toMatch(/^client → clerk-0: .*faint/);
  });

  test('at the start of a process has no input', () => {
    const roles = { clerk: { description: '', machine: defineMachine({ start: fail }) } };
    expect(brokenWith({ roles }).breakdown).toMatchObject({ input: null, command: 'peerscope a.yaml --seed 1' });
  });

  test('outside of a machine has no process', () => {
    const judge = { ...clerks.judge, verdict: fail };
    expect(brokenWith({ judge }, script(ask('1s'))).breakdown).toMatchObject({ process: null, input: null });
  });
});
