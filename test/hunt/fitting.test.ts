/** Variations with fewer processes than the scenario names. */
import { describe, expect, test } from 'vitest';
import { scenarioForSeed } from '../../sim/hunt/swarm.ts';
import { validateFaultTemplates } from '../../sim/hunt/templates.ts';
import { formatProblems } from '../../sim/scenario/problem.ts';
import { entriesOf } from '../../sim/scenario/raw.ts';
import { hunted, planOf, systems } from '../support/cli/commands.ts';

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

test('a fault of `hunt:` may name a process that only the largest run has', () => {
  const text = `system: chord
duration: 2m
nodes: 8
hunt:
  nodes: [ 4, 12 ]
  faults:
    - { crash: n11 }
    - { up to: 3, crash: n12 }
`;
  const mistakes = validateFaultTemplates(hunted(text), text, { file: 'a.yaml', systems });
  expect(formatProblems(mistakes, text)).toBe(
    `a.yaml:8:26: hunt.faults.1.crash: found "n12", expected the name of a process, host or role of this run, such as n0
        - { up to: 3, crash: n12 }
                             ^
  hint: did you mean "n11"?`,
  );
});
