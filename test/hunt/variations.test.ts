/** All that one variation can be, and what stays of it if it lacks a process. */
import { describe, expect, test } from 'vitest';
import { withFewerParticipants } from '../../sim/hunt/participants.ts';
import { pruneDanglingEntries } from '../../sim/hunt/prune.ts';
import { planFromRaw, runPlan } from '../../sim/hunt/run.ts';
import { createHuntBase, scenarioForSeed } from '../../sim/hunt/swarm.ts';
import { type Plan, SECOND, Simulation } from '../../sim/index.ts';
import { enumerateChoices } from '../../sim/model-check/choices.ts';
import { entriesOf, type RawMap } from '../../sim/scenario/raw.ts';
import { plainOf } from '../support/cli/commands.ts';
import { SYSTEMS } from '../support/load-text.ts';

const scenarioOf = (keys: string) => plainOf(`{ system: greeters, duration: 10s, nodes: 2, ${keys} }`);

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

describe('a variation', () => {
  const [THERE, LACKING] = ['greeter-1', 'greeter-2'];

  test('that is right stays as it is, also with a single entry in place of a list', () => {
    const scenario = scenarioOf(`faults: { at: 1s, crash: ${THERE} }`);
    expect(pruneDanglingEntries(scenario, SYSTEMS)).toBe(scenario);
  });

  test('loses only the entries that lack their process', () => {
    const faults = `faults: [ { at: 1s, crash: ${THERE} }, { at: 2s, crash: ${LACKING} } ]`;
    expect(
      pruneDanglingEntries(scenarioOf(`${faults}, script: { at: 1s, greet: { node: ${LACKING} } }`), SYSTEMS),
    ).toEqual(scenarioOf(`faults: [ { at: 1s, crash: ${THERE} } ]`));
  });

  test.each([
    ['another mistake in an entry', 'faults: [ { at: 1s, crash: any }, { at: soon, crash: any } ]'],
    [
      'a deadline that needs the entry',
      `faults: { at: 1s, crash: ${LACKING} }, expect: { all are up: stable within 1s of the last fault }`,
    ],
  ])('with %s does not fit', (_, keys) => {
    expect(pruneDanglingEntries(scenarioOf(keys), SYSTEMS)).toBeNull();
  });
});

describe('faults', () => {
  function drawn(keys: string, seed = '1'): readonly RawMap[] {
    const scenario = scenarioOf(keys);
    return entriesOf(
      scenarioForSeed(createHuntBase(scenario, planFromRaw(scenario, SYSTEMS)), seed, SYSTEMS),
      'faults',
    );
  }

  test.each([
    ['crash: any', '6s'],
    ['crash: { nodes: any }', '6s'],
    ['crash: { nodes: any, restart: after 2s }', '4s'],
    ['isolate: { nodes: any, for: 1s }', '5s'],
  ])('by rate such as %s begin until %s', (fault, until) => {
    expect(drawn(`faults: { rate: 1/s, ${fault} }`).map((entry) => entry.until)).toEqual([until]);
  });

  test('that last longer than there is time begin at once', () => {
    const keys = 'hunt: { until: 1ms, faults: [ { up to: 3, isolate: { nodes: any, for: 1s } } ] }';
    expect(new Set(['1', '2', '3', '4'].flatMap((seed) => drawn(keys, seed).map(({ at }) => at)))).toEqual(
      new Set(['0s']),
    );
  });

  test('end at once if a deadline is longer than the run', () => {
    const scenario = scenarioOf(
      'faults: { at: 1s, crash: any }, expect: { all are up: stable within 5s of the last fault }',
    );
    const plan = planFromRaw(scenario, SYSTEMS);
    expect(
      [4, 5, 6].map((seconds) => createHuntBase(scenario, { ...plan, durationUs: seconds * SECOND }).untilUs),
    ).toEqual([0, 0, SECOND]);
  });
});

test('an exception is known by its message and by the one place that threw it', () => {
  const plan = planFromRaw(scenarioOf('seed: 1'), SYSTEMS);
  const { greeter } = plan.system.roles;
  function inner(): never {
    throw new Error('greeter-1 has 3 ends');
  }
  function outer(): never {
    return inner();
  }
  const roles = { greeter: { ...greeter, machine: { ...greeter.machine, handle: outer } } };
  const throwing: Plan = { ...plan, system: { ...plan.system, roles } };
  const run = new Simulation(throwing);
  run.runUntil(SECOND);
  const stack = run.breakdown?.stack ?? [];
  expect(stack.slice(0, 2)).toEqual([expect.stringContaining('inner'), expect.stringContaining('outer')]);
  expect(runPlan(throwing, {}).failures.map(({ key }) => key)).toEqual([
    `no exception: greeter threw on timer: greeter has # ends at ${stack[0]}`,
  ]);
});
