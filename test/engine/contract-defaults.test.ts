/** The helpers of the contract at their limits. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { EffectList } from '../../sim/contract/context.ts';
import { ENGINE_VERDICTS } from '../../sim/contract/engine-verdicts.ts';
import {
  allProcesses,
  byAddress,
  circle,
  defineMachine,
  defineSystem,
  lanes,
  NO_PROCESS,
  noWrongAnswer,
  type ProcessView,
  planOf,
  type SceneFocus,
  SetupError,
  Simulation,
  withAddresses,
} from '../../sim/index.ts';
import { effect } from '../support/engine/effects.ts';
import { doing } from '../support/engine/scripted-system.ts';
import { planFor } from './support/stories.ts';

const peer = defineMachine({ start: () => null });
const ana = { name: 'ana', role: 'peer', host: 'laptop', settings: { age: 3 }, entry: 'people' };

test('a timer has the id 0 by default, and a save succeeds', () => {
  const list = new EffectList();
  list.setTimer({ kind: 'tick' }, 5);
  list.cancelTimer('tick');
  expect(list.save(1)).toBe(true);
  expect(list.rows).toEqual([
    effect('setTimer', { value: { kind: 'tick' }, us: 5, name: 'tick' }),
    effect('cancelTimer', { name: 'tick' }),
    effect('save', { value: 1 }),
  ]);
});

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

test('a wrong answer without a reason names its process', () => {
  const run = new Simulation(planFor({ actions: [doing(1, 0, [], 'done'), doing(2, 1, [], 'bad')] }));
  run.run();
  const property = noWrongAnswer('All are right.');
  expect(property).toMatchObject({ description: 'All are right.', aboutAnswers: true });
  expect(property.check(run.world, null)).toEqual({ message: 'p1 gave a wrong answer', processes: [1] });
});

test('up to twelve processes keep their places on a circle; more share it evenly', () => {
  const marks = (nodes: number, markOf?: (process: ProcessView) => object) => {
    const { world } = new Simulation(planFor({ nodes }));
    const shown = allProcesses(world).filter(({ address }) => address === 3 || address === 9);
    return circle(markOf)(world, null, { shown } as unknown as SceneFocus).marks;
  };
  expect(marks(12)).toEqual([
    { process: 3, at: 0.25 },
    { process: 9, at: 0.75 },
  ]);
  expect(marks(13, ({ name }) => ({ note: name }))).toEqual([
    { process: 3, at: 0, note: 'p3' },
    { process: 9, at: 0.5, note: 'p9' },
  ]);
});

test('a lane has a square with a name', () => {
  const { world } = new Simulation(planFor({ nodes: 1 }));
  expect(lanes(() => [])(world).marks).toEqual([{ process: 0, at: 0, shape: 'square', isNamed: true, lines: [] }]);
});

test('addresses have a text, and the verdicts of the engine are bad', () => {
  expect([byAddress(3), NO_PROCESS]).toEqual(['process 3', -1]);
  expect(Object.values(ENGINE_VERDICTS).map(({ good }) => good)).toEqual([false, false]);
});
