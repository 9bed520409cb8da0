/** An operation that the user starts by hand, and why it may be refused. */
import { describe, expect, it, test } from 'vitest';
import { z } from 'zod';
import type { System } from '../../../sim/index.ts';
import { loaded, open, QUIET } from '../open.ts';

function withSystem(text: string, changes: Partial<System>) {
  const { plan } = loaded(text);
  return open(text, { plan: { ...plan, system: { ...plan.system, ...changes } } });
}

describe('an operation by hand', () => {
  const { greet } = loaded(QUIET).plan.system.operations;
  const operate = (operation: string, given: Record<string, unknown> = {}) =>
    ({ kind: 'operate', peer: 'greeter-0', operation, arguments: given }) as const;

  it('that does not exist is refused with the names of all', () => {
    const { session } = withSystem(QUIET, { operations: { greet, wave: greet } });
    expect(session.act(operate('bow'))).toEqual({ why: 'there is no operation "bow"; expected one of greet, wave' });
  });

  it('whose arguments do not fit together is refused under its own name', () => {
    const rule = z.object({}).refine(() => false, 'nothing fits');
    const { session } = withSystem(QUIET, { operations: { greet: { ...greet, arguments: rule } } });
    expect(session.act(operate('greet'))).toEqual({ why: 'greet: nothing fits' });
  });

  it('is saved with the arguments that the user gave', () => {
    const { view } = open(QUIET).act(operate('greet', { target: 2 }));
    expect(view.timeline.injections[0].entry).toEqual({ greet: { node: 'greeter-0', target: 2 } });
  });
});

test('a defect of the engine in an operation by hand is no refusal, and leaves the run as it was', () => {
  const { session, state } = open(QUIET);
  const { simulation } = session.player;
  const { fingerprint } = simulation;
  const inject = simulation.inject.bind(simulation);
  simulation.inject = (action, label) => {
    inject(action, label);
    throw new Error('it broke');
  };
  const action = { kind: 'operate', peer: 'greeter-0', operation: 'greet', arguments: {} } as const;
  expect(() => session.act(action)).toThrow('it broke');
  expect([simulation.injections, simulation.world.pending(), state().view.fingerprint]).toEqual([[], [], fingerprint]);
});
