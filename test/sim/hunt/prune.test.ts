/** Variations with fewer processes than the scenario names. */
import { describe, expect, test } from 'vitest';
import { pruneDanglingEntries } from '../../../sim/hunt/prune.ts';
import { scenarioForSeed } from '../../../sim/hunt/swarm.ts';
import { entriesOf } from '../../../sim/scenario/raw.ts';
import { hunted, plainOf, planOf, systems } from '../../support/cli/commands.ts';
import { SYSTEMS } from '../../support/load-text.ts';

const SEEDS = Array.from({ length: 40 }, (_, i) => String(i));

function drawn(text: string) {
  const base = hunted(text);
  return SEEDS.map((seed) => scenarioForSeed(base, seed, systems));
}

describe('a process that a seed does not have', () => {
  const RING = 'system: chord\nduration: 2m\nnodes: 8\nhunt: { nodes: [ 4, 12 ] }\n';

  test('its faults are left out', () => {
    const all = drawn(`${RING}faults: [ { at: 20s, crash: n7 }, { at: 20s, pause: any } ]`);
    const haveCrash = (isLarge: boolean) =>
      all
        .filter(({ nodes }) => Number(nodes) > 7 === isLarge)
        .some((scenario) => entriesOf(scenario, 'faults').some(({ crash }) => crash === 'n7'));
    expect([haveCrash(true), haveCrash(false)]).toEqual([true, false]);
    for (const scenario of all) planOf(scenario);
  });

  test('if the last fault goes with it but a deadline needs one, the seed has all nodes', () => {
    const expected = 'expect: { ordered ring: stable within 1m of the last fault }';
    const all = drawn(`${RING}faults: { at: 20s, crash: n7 }\n${expected}`);
    expect(Math.min(...all.map(({ nodes }) => Number(nodes)))).toBe(8);
    for (const scenario of all) planOf(scenario);
  });

  test('no seed has fewer or more nodes than the range, even if the scenario itself has', () => {
    const hunt = 'hunt: { nodes: [ 3, 5 ], faults: [ { crash: n4 } ] }';
    const expected = 'expect: { ordered ring: stable within 1m of the last fault }';
    const faults = 'faults: { at: 20s, crash: any }';
    for (const nodes of [1, 8]) {
      const all = drawn(`system: chord\nduration: 2m\nnodes: ${nodes}\n${faults}\n${expected}\n${hunt}`);
      // Only the largest ring has the peer that crashes.
      expect(new Set(all.map((scenario) => scenario.nodes))).toEqual(new Set([5]));
      for (const scenario of all) planOf(scenario);
    }
  });
});

const scenarioOf = (keys: string) => plainOf(`{ system: greeters, duration: 10s, nodes: 2, ${keys} }`);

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
