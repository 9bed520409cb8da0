/** What `defineSystem` and `defineMachine` add to a system that leaves things out, and how steps run without an engine. */
import { describe, expect, test } from 'vitest';
import { byMessage, bytesOf, kindsFor, messageText, plainText } from '../../sim/contract/messages.ts';
import { checkProperty } from '../../sim/contract/violation.ts';
import {
  defineMachine,
  defineSystem,
  eachLive,
  type Input,
  type ProtocolTypes,
  passOn,
  planOf,
  Simulation,
  type System,
  settings,
  startOf,
  stepOf,
} from '../../sim/index.ts';
import { Streams } from '../../sim/random/streams.ts';
import { effect } from '../support/engine/effects.ts';
import { who } from './support/names.ts';

const peer = defineMachine({ start: (boot) => ({ boot }) });
const boss = { description: 'Decides.', machine: peer };
const surroundings = { self: 3, nowUs: 5, config: null, random: new Streams('1').setup };

describe('a system of a name and roles', () => {
  const system = defineSystem({
    name: 'small',
    roles: { peer, boss },
    operations: { ask: { description: '', arguments: settings({}), make: () => ({ kind: 'ask' }) } },
  });
  const { judge, membership } = system;

  test('has a title, a variant, and words for its parts', () => {
    expect(system).toMatchObject({
      title: 'small',
      variants: { plain: { description: 'The only one.', traits: {} } },
      defaultVariant: 'plain',
      metrics: {},
      properties: {},
      roles: { peer: { description: 'peer' }, boss: { description: 'Decides.' } },
      operations: { ask: { plural: 'asks' } },
    });
    expect(judge.verdicts).toEqual({
      correct: { good: true, description: 'The answer was right.' },
      wrong: { good: false, description: 'The answer was not right.' },
    });
    expect(judge.verdict(null, null, {} as never, {} as never)).toEqual({ verdict: 'correct' });
    expect([judge.init({} as never), judge.observe(null, {} as never, {} as never)]).toEqual([null, null]);
    expect(system.view({} as never, null, { selected: null })).toBeNull();
  });

  test('has eight processes of the first role, or as many as the scenario says', () => {
    const rolesOf = (parts: Parameters<typeof planOf>[1]) => {
      const { world } = new Simulation(planOf(system, parts));
      return Array.from({ length: world.size }, (_, address) => world.process(address).role).join(' ');
    };
    expect(rolesOf({})).toBe('peer peer peer peer peer peer peer peer');
    expect(rolesOf({ nodes: 2 })).toBe('peer peer');
    const participants = [{ name: 'ana', role: 'boss', host: null, settings: {}, entry: 'ana' }];
    expect(rolesOf({ participants })).toBe('boss');
    expect(membership.join({} as never, {}, surroundings.random)).toEqual({
      role: 'peer',
      name: null,
      host: null,
      boot: {},
    });
  });

  test('takes the first of its own variants', () => {
    const variants = { old: { description: '', traits: {} }, new: { description: '', traits: {} } };
    expect(defineSystem({ name: 'small', roles: { peer }, variants }).defaultVariant).toBe('old');
  });
});

test('a machine ignores inputs without a handler, and exits when it is asked to leave', () => {
  const state = { n: 1 };
  const inputs = ['datagram', 'request', 'reply', 'failure', 'timer', 'operation', 'leave'].map((kind) =>
    stepOf(peer, state, { kind } as Input<ProtocolTypes>, surroundings),
  );
  expect(inputs.every((step) => step.state === state)).toBe(true);
  expect(inputs.map(({ effects }) => effects.map(({ kind }) => kind).join())).toEqual(['', '', '', '', '', '', 'exit']);
});

test('a step returns its state and its effects, which another machine can pass on', () => {
  const effects = [
    effect('send', { target: 1, value: { kind: 'a' } }),
    effect('multicast', { name: 'room', value: { kind: 'b' } }),
    effect('joinGroup', { name: 'room' }),
    effect('leaveGroup', { name: 'room' }),
    effect('request', { target: 2, value: { kind: 'c' }, tag: 'tag', us: 7 }),
    effect('reply', { target: 9, value: { kind: 'd' } }),
    effect('setTimer', { target: 4, value: { kind: 'tick' }, us: 8, name: 'tick' }),
    effect('cancelTimer', { target: 4, name: 'tick' }),
    effect('save', { value: { disk: 1 } }),
    effect('complete', { target: 6, value: { kind: 'done' } }),
    effect('exit'),
    effect('note', { value: { kind: 'noted' } }),
  ];
  const machine = defineMachine({
    start(boot, durable, ctx) {
      passOn(effects, ctx);
      return { boot, durable, self: ctx.self, nowUs: ctx.nowUs };
    },
  });
  expect(startOf(machine, 'boot', 'saved', surroundings)).toEqual({
    state: { boot: 'boot', durable: 'saved', self: 3, nowUs: 5 },
    effects,
  });
});

describe('a message', () => {
  const table = {
    short: {
      purpose: 'answers',
      bytes: 7,
      text: ({ to }: { to: number }, nameOf: (address: number) => string) => `to ${nameOf(to)}`,
    },
    long: { purpose: 'questions', bytes: ({ size }: { size: number }) => 10 * size },
  } as never;
  const nameOf = (address: number) => `n${address}`;

  test('has a size and a text, from the table or by default', () => {
    const messages = [{ kind: 'short', to: 4 }, { kind: 'long', size: 3 }, { kind: 'other' }];
    expect(messages.map((message) => bytesOf(table, message))).toEqual([7, 30, 100]);
    expect(messages.map((message) => messageText(table, message, nameOf))).toEqual([
      'to n4',
      'long {"size":3}',
      'other',
    ]);
    expect(plainText({ kind: 'ask', key: 3 } as never)).toBe('ask {"key":3}');
    expect([kindsFor(table, 'answers'), kindsFor(table, 'other')]).toEqual([['short'], []]);
  });

  test('goes to the handler for its kind', () => {
    const handle = byMessage<number, { message: { kind: string } }, null>({ add: (state) => state + 1 });
    expect(['add', 'other'].map((kind) => handle(5, { message: { kind } }, null))).toEqual([6, 5]);
  });
});

test.each([
  [null, null],
  [undefined, null],
  [true, null],
  [false, { message: 'it does not hold', processes: [] }],
  ['no light', { message: 'no light', processes: [] }],
  [{ message: 'no light' }, { message: 'no light', processes: [] }],
  [
    { message: 'no light', processes: [3] },
    { message: 'no light', processes: [3] },
  ],
])('a property that finds %j', (finding, violation) => {
  expect(checkProperty({ check: () => finding as never }, {} as never, null)).toEqual(violation);
});

test('a problem of a live process violates a property, with its name', () => {
  const system = defineSystem({ name: 'small', roles: { peer } }) as unknown as System;
  const crash = { kind: 'crash', who: who(0), restartAfterUs: null, guard: false } as const;
  const { world } = (() => {
    const simulation = new Simulation(planOf(system, { nodes: 3 }));
    simulation.inject(crash, 'crash');
    return simulation;
  })();
  const problem = (limit: number) => eachLive(world, ({ address }) => (address < limit ? `is below ${limit}` : null));
  expect([problem(1), problem(2)]).toEqual([null, { message: 'peer-1 is below 2', processes: [1] }]);
});
