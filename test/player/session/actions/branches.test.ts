/** An operation that the user starts by hand, and why it may be refused. */

import { describe, expect, it, test } from 'vitest';
import { z } from 'zod';
import { mergeInjections } from '../../../../player/timeline/timeline.ts';
import { SetupError } from '../../../../sim/index.ts';
import { GREETINGS, loaded, open, openWith, QUIET } from '../../open.ts';

describe('an operation by hand', () => {
  const { greet } = loaded(QUIET).plan.system.operations;
  const operate = (operation: string, given: Record<string, unknown> = {}) =>
    ({ kind: 'operate', peer: 'greeter-0', operation, arguments: given }) as const;

  it('that does not exist is refused with the names of all', () => {
    const { session } = openWith(QUIET, { operations: { greet, wave: greet } });
    expect(session.act(operate('bow'))).toEqual({ why: 'there is no operation "bow"; expected one of greet, wave' });
  });

  it('whose arguments do not fit together is refused under its own name', () => {
    const rule = z.object({}).refine(() => false, 'nothing fits');
    const { session } = openWith(QUIET, { operations: { greet: { ...greet, arguments: rule } } });
    expect(session.act(operate('greet'))).toEqual({ why: 'greet: nothing fits' });
  });

  it('that the system cannot make is refused, and starts no branch', () => {
    const make = () => {
      throw new SetupError('target: it has no such peer');
    };
    const { session, state } = openWith(QUIET, { operations: { greet: { ...greet, make } } });
    expect(session.act(operate('greet'))).toEqual({ why: 'target: it has no such peer' });
    expect(state().view.timelines).toHaveLength(1);
    expect(session.player.position).toEqual({ event: 3, injections: 0 });
  });

  it('with a wrong argument is refused, and leaves the picture as it is', () => {
    const { session, state, act, goTo } = open(GREETINGS);
    goTo(7);
    act({ kind: 'hold', answer: 0 });
    expect(session.act({ ...operate('greet', { target: 'x' }), plays: true })?.why).toMatch(/^target: /);
    expect(state().view.held).not.toBeNull();
  });

  it('is followed by the picture', () => {
    const { act, goTo } = open(GREETINGS);
    goTo(7);
    expect(act(operate('greet', { target: 1 })).view.followed?.id).toBe(4);
  });

  it('is saved with the arguments that the user gave', () => {
    const { view } = open(QUIET).act(operate('greet', { target: 2 }));
    expect(view.timeline.injections[0].entry).toEqual({ greet: { node: 'greeter-0', target: 2 } });
  });
});

test('a bug of the engine in an operation by hand is no refusal, and leaves the run as it was', () => {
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
  expect(simulation.injections).toEqual([]);
  expect(simulation.world.pending()).toEqual([]);
  expect(state().view.fingerprint).toEqual(fingerprint);
});

describe('injections of another run', () => {
  const crash = (name: string, timeUs: number) => ({
    timeUs,
    action: { kind: 'crash', who: [{ kind: 'name', name }], restartAfterUs: null, guard: false } as const,
    label: `crash ${name}`,
    entry: { crash: name },
  });
  // The second finds its process crashed already.
  const wanted = [crash('greeter-1', 2e6), crash('greeter-1', 3e6), crash('greeter-2', 4e6)];

  it('are repeated at their times on one branch, and the notice counts those that did something', () => {
    const { session, state } = open(QUIET);
    session.act({ kind: 'repeat', injections: wanted });
    const { view, notice } = state();
    expect(view.timelines).toHaveLength(2);
    expect(view.timeline.injections.map(({ atUs }) => atUs)).toEqual([2e6, 4e6]);
    expect(notice).toMatchObject({ tone: 'warn', text: expect.stringContaining('2 of 3') });
    expect(mergeInjections(wanted, view.timeline.injections)).toEqual(wanted);
    expect(mergeInjections([], view.timeline.injections)).toEqual([wanted[0], wanted[2]]);
  });
});
