/** A hunt leaves participants out, but none that the scenario needs. */
import { describe, expect, test } from 'vitest';
import { SetupError, type System } from '../../../../../sim/protocol.ts';
import type { RawMap } from '../../../../../sim/scenario/syntax/raw.ts';
import { withFewerParticipants } from '../../../../../sim/tools/hunt/variation/participants.ts';
import { createHuntBase, scenarioForSeed } from '../../../../../sim/tools/hunt/variation/swarm.ts';
import { enumerateChoices } from '../../../../../sim/tools/model-check/choices.ts';
import { planFromRaw } from '../../../../../sim/tools/runs/run.ts';
import { plainOf } from '../../../../support/cli/commands.ts';
import { indexSystem, systems } from '../../../../support/systems/index-system.ts';

const SCENARIO = plainOf(`
system: index
duration: 1m
participants:
  centre: { role: hub }
  spare: { role: hub }
  ana: { files: [a.txt] }
  bruno: { files: [b.txt], via: spare }
  carla: { host: laptop }
  dora: { host: shelf }
  eva:
  peers: { count: 9 }
  guests: { count: 5 }
faults:
  - { at: 10s, crash: dora }
  - { at: 10s, crashHost: laptop }
  - { at: 20s, pause: { nodes: [ peers-4 ], for: 1s } }
hunt:
  faults: [ { crash: { nodes: [ dora, peers-4 ] } }, { crashHost: laptop } ]
`);
const SEEDS = Array.from({ length: 30 }, (_, seed) => String(seed));

interface Drawn {
  readonly scenario: RawMap;
  readonly names: readonly string[];
  readonly roles: ReadonlySet<string>;
}

function drawnWith(known: ReadonlyMap<string, System>): readonly Drawn[] {
  const base = { ...createHuntBase(SCENARIO, planFromRaw(SCENARIO, known)), asWritten: null };
  return SEEDS.map((seed) => {
    const scenario = scenarioForSeed(base, seed, known);
    const { participants } = planFromRaw(scenario, known);
    return {
      scenario,
      names: participants.map(({ name }) => name),
      roles: new Set(participants.map(({ role }) => role)),
    };
  });
}

describe('a hunt', () => {
  const drawn = drawnWith(systems);

  test('leaves out participants that nothing else names, and makes groups smaller', () => {
    for (const name of ['ana', 'bruno', 'eva', 'peers-7', 'guests-1', 'guests-4']) {
      const seeds = drawn.filter(({ names }) => names.includes(name)).length;
      expect(seeds, name).toBeGreaterThan(SEEDS.length / 10);
      expect(seeds, name).toBeLessThan(SEEDS.length);
    }
    const complete = planFromRaw(SCENARIO, systems).participants.map(({ name }) => name);
    for (const { names } of drawn) expect(complete).toEqual(expect.arrayContaining([...names]));
  });

  test('keeps those that a fault names, and all servers', () => {
    const needs = [
      ['"dora"', 'dora'],
      ['"crashHost"', 'carla'],
      ['peers-4', 'peers-4'],
      ['system', 'centre'],
      ['system', 'spare'],
    ];
    for (const [word, name] of needs) {
      const needing = drawn.filter(({ scenario }) => JSON.stringify(scenario).includes(word));
      expect(needing.length, word).toBeGreaterThan(5);
      for (const { names } of needing) expect(names).toContain(name);
    }
    for (const { roles } of drawn) expect(roles).toEqual(new Set(['hub', 'peer']));
  });

  test('keeps all of them if the system refuses fewer', () => {
    const strict = {
      ...indexSystem,
      configure: (_settings, _traits, { participants }) => {
        if (participants.length < 21) throw new SetupError('participants: all must be here');
        return { participants };
      },
    } as typeof indexSystem;
    const all = drawnWith(new Map([['index', strict as unknown as System]]));
    for (const { names } of all) expect(names).toHaveLength(21);
  });
});

describe('the participants that can remain', () => {
  /** `b2` is the group `b` with two members. */
  function remaining(participants: string, rest = ''): string {
    const scenario = plainOf(`{ participants: { ${participants} }, ${rest} }`);
    const { results } = enumerateChoices(
      (random) => withFewerParticipants(scenario, random),
      () => 0,
    );
    const texts = results.map((each) =>
      Object.entries(each.participants as Record<string, RawMap>)
        .map(([name, { count = '' }]) => `${name}${count}`)
        .join(''),
    );
    return [...new Set(texts)].sort().join(' ');
  }

  test.each([
    ['a: {}, b: {}', '', 'a ab b'],
    ['a: { count: 3 }', '', 'a1 a2 a3'],
    ['a: { count: 1 }, b: { count: 2 }', '', 'a1 a1b1 a1b2 b1 b2'],
    ['a: { role: hub, count: 2 }, b: {}', '', 'a2b'],
    ['a: {}, b: { count: 4 }', 'faults: { crash: b-3 }', 'ab3 ab4 b3 b4'],
    ['a: {}, b: { count: 2 }', 'faults: { crash: b-3 }', 'ab2 b2'],
    ['a: {}, b: { count: 2 }', 'faults: { crash: b }', 'ab1 ab2 b1 b2'],
    ['a: {}, b: {}', 'faults: { crash: b-x }', 'a ab b'],
    ['a: {}, b: {}', 'faults: { crash: bb-2 }', 'a ab b'],
    ['a: { via: b }, b: {}', '', 'ab b'],
    ['a: { files: [ x, y ] }, b: {}', 'script: { get: y }', 'a ab'],
    ['a: { count: 2 }, b: {}', 'nodes: 2', 'a1 a1b a2 a2b b'],
    ['a: { via: c }, b: {}, c: { role: hub }', 'faults: { crash: c }', 'abc ac bc'],
  ])('of { %s } with { %s } are %s', (participants, rest, expected) => {
    expect(remaining(participants, rest)).toBe(expected);
  });
});
