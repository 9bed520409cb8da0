/** Variations with fewer processes than the scenario names. */
import { describe, expect, test } from 'vitest';
import { entriesOf } from '../../../../../sim/scenario/syntax/raw.ts';
import { pruneDanglingEntries } from '../../../../../sim/tools/hunt/variation/prune.ts';
import { systems } from '../../../../support/systems/greeters.ts';
import { scenarioWith, variationsOf } from '../toy-hunts.ts';

describe('if a seed lacks a process', () => {
  const DEADLINE = 'expect: { all are up: stable within 1s of the last fault }';

  test('its faults are left out', () => {
    const faults = 'faults: [ { at: 2s, crash: greeter-3 }, { at: 2s, pause: any } ]';
    const all = variationsOf(scenarioWith(`nodes: 4, hunt: { nodes: [ 2, 4 ] }, ${faults}`), 20);
    const withCrash = all.filter((each) => entriesOf(each, 'faults').some((fault) => 'crash' in fault));
    expect(new Set(withCrash.map(({ nodes }) => nodes))).toEqual(new Set([4]));
    expect(all.map(({ nodes }) => nodes)).toContain(2);
  });

  test.each([1, 8])('that a deadline needs, it stays in the range, even if the scenario has %i nodes', (nodes) => {
    const hunt = 'hunt: { nodes: [ 3, 5 ], faults: [ crash: greeter-4 ] }';
    for (const each of variationsOf(scenarioWith(`nodes: ${nodes}, ${DEADLINE}, ${hunt}`), 6))
      expect(each.nodes).toBe(5);
  });
});

describe('a variation', () => {
  const [THERE, LACKING] = ['greeter-1', 'greeter-2'];

  test('that is right stays as it is, also with a single entry in place of a list', () => {
    const scenario = scenarioWith(`faults: { at: 1s, crash: ${THERE} }`);
    expect(pruneDanglingEntries(scenario, systems)?.scenario).toBe(scenario);
  });

  test('loses only the entries that lack their process', () => {
    const faults = `faults: [ { at: 1s, crash: ${THERE} }, { at: 2s, crash: ${LACKING} } ]`;
    expect(
      pruneDanglingEntries(scenarioWith(`${faults}, script: { at: 1s, greet: { node: ${LACKING} } }`), systems)
        ?.scenario,
    ).toEqual(scenarioWith(`faults: [ { at: 1s, crash: ${THERE} } ]`));
  });

  test.each([
    ['another mistake in an entry', 'faults: [ { at: 1s, crash: any }, { at: soon, crash: any } ]'],
    [
      'a deadline that needs the entry',
      `faults: { at: 1s, crash: ${LACKING} }, expect: { all are up: stable within 1s of the last fault }`,
    ],
  ])('with %s does not fit', (_, keys) => {
    expect(pruneDanglingEntries(scenarioWith(keys), systems)).toBeNull();
  });
});
