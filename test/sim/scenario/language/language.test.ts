/** The part of the language that comes from a system: its names, and what an editor is told of them. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import {
  defineMachine,
  defineSystem,
  type OperationSpec,
  type ProtocolTypes,
  SetupError,
  type System,
  settings,
} from '../../../../sim/protocol.ts';
import { timetableEntries } from '../../../../sim/scenario/language/actions.ts';
import { workloadEntry } from '../../../../sim/scenario/language/activity.ts';
import { zValueIn } from '../../../../sim/scenario/language/expect.ts';
import { scenarioJsonSchema } from '../../../../sim/scenario/language/json-schema.ts';
import { participants } from '../../../../sim/scenario/language/participants.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { muteSystem } from '../../../support/systems/echo-system.ts';

const machine = defineMachine({ start: () => null });
const plain = defineSystem({ name: 'own', roles: { peer: machine } }) as unknown as System;
const withKeys = (...keys: readonly string[]) =>
  settings(Object.fromEntries(keys.map((key) => [key, z.int().optional()])));
const withOperation = (name: string, step: boolean, ...keys: readonly string[]): System => ({
  ...plain,
  operations: {
    [name]: { plural: 'asks', description: 'Asks.', step, arguments: withKeys(...keys), make: () => null },
  },
});

function told(system: System, lines: string): string {
  const text = `system: own\nduration: 1m\n${lines}`;
  const loaded = loadScenario(text, { file: 'a', systems: new Map([['own', system]]) });
  return loaded.ok ? 'ok' : formatProblems(loaded.problems);
}

describe('the author of a system is told which of its names is a word of the language', () => {
  const error = (what: string) => new Error(`${what}, a reserved word of the scenario language`);

  test.each([
    ['step', 'node'],
    ['nudge', 'node'],
    ['nudge', 'do'],
  ])('in the step "%s": %s', (name, key) => {
    expect(() => timetableEntries(withOperation(name, true, key))).toThrow(
      error(`own: ${name} has an argument "${key}"`),
    );
  });

  test.each(['at', 'rate', 'step', 'join'])('as the operation "%s"', (name) => {
    expect(() => timetableEntries(withOperation(name, false))).toThrow(error(`own has an operation "${name}"`));
  });

  test('in a workload', () => {
    expect(() => workloadEntry(withOperation('ask', false, 'with'))).toThrow(error('own: ask has an argument "with"'));
  });

  test.each(['role', 'host', 'count'])('in a participant: %s', (key) => {
    const system = { ...plain, membership: { ...plain.membership, participants: { peer: withKeys(key) } } };
    expect(() => participants(system)).toThrow(error(`own: a peer has a key "${key}"`));
  });
});

describe('an editor', () => {
  const workloadOf = (...keys: readonly string[]) => {
    const { definitions } = scenarioJsonSchema(new Map([['own', withOperation('ask', false, ...keys)]]));
    type Part = { readonly description?: string; readonly properties: Readonly<Record<string, Part>> };
    return (definitions as Readonly<Record<string, Part>>)['own-workload'].properties.ask.properties;
  };

  test('is told which arguments of a workload stand under `with`', () => {
    const keys = workloadOf('size', 'count', 'from');
    expect(keys.with.description).toBe("The operation's own count, from.");
    expect(Object.keys(keys.with.properties)).toEqual(['count', 'from']);
    expect('size' in keys).toBe(true);
  });

  test('is offered no `with` if no argument needs it', () => {
    expect(workloadOf('size')).not.toHaveProperty('with');
  });
});

describe('a trait', () => {
  const variants = { plain: { description: '', traits: { order: 'fifo', rank: 1, twice: false } } };
  const system = { ...plain, variants };

  test.each([
    ['order: fifo, rank: 9, twice: true', 'ok'],
    ['order: 1', 'a:3:18: traits.order: found 1, expected fifo'],
    ['order: true', 'a:3:18: traits.order: found true, expected fifo'],
    ['rank: true', 'a:3:17: traits.rank: found true, expected a number'],
    ['twice: 1', 'a:3:18: traits.twice: found 1, expected true or false'],
  ])('has only the kind of value that a variant gives it: %s', (traits, expected) => {
    expect(told(system, `traits: { ${traits} }`)).toBe(expected);
  });
});

test.each([
  [null, 'a:3:22: participants.ana: not welcome'],
  ['host', 'a:3:30: participants.ana.host: not welcome'],
])('a participant that the system refuses for the key %s has its place', (key, expected) => {
  const configure: System['configure'] = (_settings, _traits, setup) => {
    throw new SetupError('not welcome', setup.participants[0], key);
  };
  expect(told({ ...plain, configure }, 'participants: { ana: { host: lab } }')).toBe(expected);
});

test.each([
  ['us', '2ms', 2_000],
  ['ratio', '150%', 1.5],
  ['ratio', 1.5, 1.5],
  ['1/s', '6/min', 0.1],
  ['B', '2kB', 2_000],
  ['bytes', '2KiB', 2_048],
  ['hops', -1.5, -1.5],
])('a bound in %s may be written as %j', (unit, written, value) => {
  expect(zValueIn(unit).parse(written)).toBe(value);
});

describe('a system that uses one name for two things is refused', () => {
  const withOperation = (name: string, spec: Partial<OperationSpec<ProtocolTypes>>): System => ({
    ...muteSystem,
    name: 'clash',
    operations: {
      [name]: { plural: 'asks', description: 'Asks.', arguments: settings({}), make: () => null, ...spec },
    },
  });
  const load = (system: System) => () =>
    loadScenario('system: clash\nduration: 1m\n', { file: 'a.yaml', systems: new Map([['clash', system]]) });
  const word = settings({ count: z.int().describe('How many.') });

  test.each<[string, System]>([
    [
      'clash: ask has an argument "node", a reserved word of the scenario language',
      withOperation('ask', { arguments: settings({ node: z.int() }) }),
    ],
    ['clash has an operation "crash", a reserved word of the scenario language', withOperation('crash', {})],
    [
      'clash: join has an argument "count", a reserved word of the scenario language',
      { ...muteSystem, membership: { ...muteSystem.membership, joinArguments: word } },
    ],
    [
      'clash has the operation "step", so nudge cannot be steps too',
      {
        ...withOperation('step', { step: true }),
        operations: {
          ...withOperation('step', { step: true }).operations,
          ...withOperation('nudge', { step: true }).operations,
        },
      },
    ],
  ])('%s', (message, system) => {
    expect(load({ ...system, name: 'clash' })).toThrow(message);
  });

  test('an operation called step may have any arguments', () => {
    const act = z.enum(['look', 'tell']).describe('What to do.');
    const system = withOperation('step', { step: true, arguments: settings({ do: act }) });
    const loaded = loadScenario('system: clash\nduration: 1m\nscript: [ { at: 1s, step: { node: 1, do: look } } ]\n', {
      file: 'a.yaml',
      systems: new Map([['clash', system]]),
    });
    expect(loaded.ok && loaded.plan.actions[0].action).toEqual({
      kind: 'operation',
      name: 'step',
      node: [{ kind: 'name', name: '1' }],
      arguments: { do: 'look' },
    });
  });
});
