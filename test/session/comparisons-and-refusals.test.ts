/** The numbers in a comparison of two lines, and the refusals of an operation by hand. */
import { describe, expect, it, test } from 'vitest';
import { z } from 'zod';
import type { System } from '../../sim/index.ts';
import { crashOf, GREETINGS, loaded, open, QUIET } from './support/open.ts';

function withSystem(text: string, changes: Partial<System>) {
  const { plan } = loaded(text);
  return open(text, { plan: { ...plan, system: { ...plan.system, ...changes } } });
}

function differenceAfterCrash({ act, goTo }: ReturnType<typeof open>, seconds: number, name: string) {
  goTo(seconds);
  const { alert } = act({ kind: 'whatIf', action: crashOf(name) }, { kind: 'compare', timeline: 0 });
  if (alert?.kind !== 'difference') throw new Error('nothing was compared');
  return alert.difference;
}

describe('a comparison', () => {
  it('has three digits of each measure and value, and a dash where a line has none', () => {
    const { judge } = loaded(GREETINGS).plan.system;
    const opened = withSystem(GREETINGS, {
      judge: {
        ...judge,
        verdict: (_judged, _atStart, _record, world) => ({
          verdict: 'correct',
          measures: { 'mean beats': world.alive(1) ? 1.23456 : 2.34567 },
        }),
      },
      summary: ({ world }) =>
        world.alive(1)
          ? { 'beats a second': 3.45678, 'mean of nothing': Number.NaN }
          : { 'beats a second': Number.NaN, 'mean of nothing': 5_000 },
    });
    const { numbers } = differenceAfterCrash(opened, 0.5, 'greeter-1');
    expect(numbers.filter(({ name }) => !name.startsWith('greetings'))).toEqual([
      { name: 'mean beats', values: ['1.23', '2.35'] },
      { name: 'beats a second', values: ['3.46/s', '–'] },
      { name: 'mean of nothing', values: ['–', '5ms'] },
    ]);
  });

  it('speaks of one event in the singular', () => {
    expect(differenceAfterCrash(open(GREETINGS), 6.07, 'greeter-1').same).toBe(
      'After it, 1 event is the same in both.',
    );
  });

  it('has the numbers of the last common moment if nothing follows', () => {
    expect(differenceAfterCrash(open(GREETINGS), 7, 'greeter-1')).toMatchObject({
      same: 'After it, 0 events are the same in both.',
      first: null,
      numbersAtUs: 6_080_000,
    });
  });
});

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
