/** What `defineSystem` adds to a system that leaves things out. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import {
  defineMachine,
  defineSystem,
  planOf,
  SetupError,
  Simulation,
  settings,
  withAddresses,
} from '../../../sim/index.ts';
import { Streams } from '../../../sim/random/streams.ts';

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
      variants: { plain: { description: 'The only variant.', traits: {} } },
      defaultVariant: 'plain',
      metrics: {},
      properties: {},
      roles: { peer: { description: 'peer' }, boss: { description: 'Decides.' } },
      operations: { ask: { plural: 'asks' } },
    });
    expect(judge.verdicts).toEqual({
      correct: { good: true, description: 'The result was correct.' },
      wrong: { good: false, description: 'The result was incorrect.' },
    });
    expect(judge.verdict(null, null, {} as never, {} as never)).toEqual({ verdict: 'correct' });
    expect(judge.init({} as never)).toBeNull();
    expect(judge.observe(null, {} as never, {} as never)).toBeNull();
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

const ana = { name: 'ana', role: 'peer', host: 'laptop', settings: { age: 3 }, entry: 'people' };

test('the configuration has settings, traits and the number of processes', () => {
  const system = defineSystem({
    name: 'small',
    roles: { peer },
    settings: z.object({ size: z.int().default(7) }),
    variants: { only: { description: '', traits: { isQuick: true } } },
  });
  const nodes = [{}, { participants: [ana] }, { nodes: 3, participants: [ana] }].map(
    (parts) => planOf(system, parts).config,
  );
  expect(nodes).toEqual([8, 1, 3].map((count) => ({ size: 7, isQuick: true, nodes: count })));
});

test('a process boots with the keys of its participant, with their defaults, or with nothing', () => {
  const booted = (participants: Readonly<Record<string, z.ZodObject>>, parts: object) => {
    const system = defineSystem({ name: 'small', roles: { peer }, membership: { participants } });
    const { name, host, boot } = new Simulation(planOf(system, parts)).world.process(0);
    return { name, host, boot };
  };
  const keys = z.object({ age: z.int().default(1) });
  expect([booted({ peer: keys }, { participants: [ana] }), booted({ peer: keys }, {}), booted({}, {})]).toEqual([
    { name: 'ana', host: 'laptop', boot: { age: 3 } },
    { name: 'peer-0', host: 'peer-0', boot: { age: 1 } },
    { name: 'peer-0', host: 'peer-0', boot: null },
  ]);
});

test('by default the judge keeps its state', () => {
  const { judge } = defineSystem<never, number>({ name: 'small', roles: { peer } });
  expect(judge.observe(5, { kind: 'started', address: 0 }, null as never)).toBe(5);
});

test('one participant is enough for a role of many', () => {
  const configure = withAddresses({ peer: 'many' });
  const setup = { variant: '', nodes: null, participants: [ana] };
  expect(configure({}, {}, setup)).toEqual({ peers: [0] });
  expect(() => configure({}, {}, { ...setup, participants: [] })).toThrow(
    new SetupError('participants: found 0 with "role: peer", expected at least one'),
  );
});

test('a mistake of the set-up knows its participant, and is known by its name', () => {
  expect(new SetupError('no', ana, 'age')).toMatchObject({ participant: { entry: 'people', key: 'age' }, known: [] });
  expect(new SetupError('no').participant).toBeNull();
  const errors = [Object.assign(new Error(), { name: 'SetupError' }), new Error(), { name: 'SetupError' }];
  expect(errors.map((error) => error instanceof SetupError)).toEqual([true, false, false]);
});

test('any role can join, unless it needs a setting', () => {
  const participants = { peer: settings({}), boss: settings({}), vault: settings({ key: z.string() }) };
  const { membership } = defineSystem({
    name: 'three',
    roles: { peer, boss, vault: peer },
    membership: { participants },
  });
  const canJoin = (role: string) => membership.joinArguments.safeParse({ role }).success;
  expect(Object.keys(participants).filter(canJoin)).toEqual(['peer', 'boss']);
  expect(membership.join({} as never, { role: 'boss' }, surroundings.random).role).toBe('boss');
});
