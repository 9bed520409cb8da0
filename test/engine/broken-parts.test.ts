/** What is told when a part of the system other than a machine throws, or describes processes that cannot be. */
import { expect, test } from 'vitest';
import { type Machine, passOn, planOf, Simulation, type System } from '../../sim/index.ts';
import type { PlanParts } from '../../sim/scenario/plan-of.ts';
import { alarm, ask, doing, echo, type PuppetTypes, puppets } from '../support/engine/scripted-system.ts';

const S = 1_000_000;
const lost = () => {
  throw new RangeError('lost');
};
const { membership, judge, operations } = puppets;
const join = { atUs: S, action: { kind: 'join', arguments: {}, count: 1 } } as const;
const act = doing(S, 0, []);
const watched = { text: '', place: null, requirement: { kind: 'never' } } as const;
const spec = (role: string, name: string) => ({ role, name, host: null, boot: null });

type Parts = { readonly [Key in keyof System]?: unknown };

test.each<[string, Parts, PlanParts]>([
  ['the membership threw: lost', { membership: { ...membership, populate: lost } }, {}],
  ['the membership threw: lost', { membership: { ...membership, join: lost } }, { actions: [join] }],
  ['the membership threw: lost', { membership: { ...membership, join: lost } }, { churn: [{ joinsPerSecond: 5 }] }],
  ['the judge threw: lost', { judge: { ...judge, init: lost } }, {}],
  ['the judge threw: lost', { judge: { ...judge, observe: lost } }, { actions: [join] }],
  ['the judge threw: lost', { judge: { ...judge, verdict: lost } }, { actions: [doing(S, 0, [], 'done')] }],
  ['a gauge threw: lost', { gauges: lost }, {}],
  ['the operation do threw: lost', { operations: { do: { ...operations.do, make: lost } } }, { actions: [act] }],
  [
    'the operation do threw: lost',
    { operations: { do: { ...operations.do, make: lost } } },
    { workload: [{ operation: 'do', arrivals: { kind: 'rate', perSecond: 5 } }] },
  ],
  [
    'the property "sure" threw: lost',
    { properties: { sure: { description: '', check: lost } } },
    { expect: [{ ...watched, subject: { kind: 'property', name: 'sure' } }] },
  ],
  [
    'the property "sure" threw: found {"processes":[]}, expected null, a text, or an object with a message',
    { properties: { sure: { description: '', check: () => ({ processes: [] }) } } },
    { expect: [{ ...watched, subject: { kind: 'property', name: 'sure' } }] },
  ],
  ['the system puppets has no role boss', { membership: { ...membership, populate: () => [spec('boss', 'a')] } }, {}],
  [
    'two processes are named a',
    { membership: { ...membership, populate: () => [spec('puppet', 'a'), spec('puppet', 'a')] } },
    {},
  ],
])('%s', (message, parts, plan) => {
  const simulation = new Simulation(
    planOf({ ...puppets, ...parts } as unknown as System, { durationUs: 5 * S, ...plan }),
  );
  simulation.runUntil(5 * S);
  expect(simulation.breakdown).toMatchObject({ message, process: null, input: null });
});

test.each([
  [doing(S, 0, [ask(1, echo(1), 0)]), 'puppet-0 sent a request with a time-out of 0 us'],
  [doing(S, 1, [{ ...ask(0, echo(1)), value: null }]), 'puppet-1 tried to request a message without a kind'],
])('%#: a machine has a name, and its input is kept', (action, message) => {
  const simulation = new Simulation(planOf(puppets, { durationUs: 5 * S, actions: [action] }));
  simulation.runUntil(5 * S);
  expect(simulation.breakdown).toMatchObject({ rule: 'valid effects', message, timeUs: S, event: 3 });
  expect(simulation.breakdown?.input).toMatchObject({ kind: 'operation', id: 0 });
  expect(() => simulation.run()).toThrow(`${message} (event 3, at 1000000 us, seed 1)`);
});

test('what happened to a process that could not start is forgotten', () => {
  const shy = { ...puppets.roles.puppet, machine: { ...puppets.roles.puppet.machine, start: lost } };
  const simulation = new Simulation(
    planOf({ ...puppets, roles: { ...puppets.roles, extra: shy } } as unknown as System, {
      durationUs: 5 * S,
      actions: [join],
    }),
  );
  simulation.runUntil(5 * S);
  expect(simulation.breakdown).toMatchObject({ message: 'extra-2 threw on start: lost' });
  expect([simulation.world.size, simulation.world.named('extra-2')]).toEqual([2, undefined]);
});

test('time that stands still because of a timer', () => {
  const { puppet } = puppets.roles;
  const busy: Machine<PuppetTypes> = {
    ...puppet.machine,
    handle(state, _input, ctx) {
      passOn([alarm(1, 0)], ctx);
      return state;
    },
  };
  const system = { ...puppets, roles: { ...puppets.roles, puppet: { ...puppet, machine: busy } } } as unknown as System;
  const simulation = new Simulation(planOf(system, { actions: [doing(S, 0, [])] }));
  simulation.runUntil(5 * S);
  // Two starts, the operation, 100,000 timers, and one too many.
  expect(simulation.breakdown).toMatchObject({
    rule: 'time advances',
    message: 'the timer alarm of puppet-0 fires forever at one time: it is always set again without a delay',
    timeUs: S,
    event: 100_004,
  });
});
