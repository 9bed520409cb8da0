import { expect, test } from 'vitest';
import { planFromRaw } from '../../../sim/hunt/run.ts';
import { createHuntBase } from '../../../sim/hunt/swarm.ts';
import { validateFaultTemplates } from '../../../sim/hunt/templates.ts';
import { formatProblems } from '../../../sim/scenario/problem.ts';
import { hunted, plainOf, systems } from '../../support/cli/commands.ts';
import { SYSTEMS } from '../../support/load-text.ts';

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

test.each([
  ['hunt: {}', [], []],
  ['hunt: { faults: [ { up to: 2, crash: any }, { rate: 1/s, crash: any } ] }', [], []],
  ['hunt: { faults: [ { crash: any }, { crash: greeter-3 } ] }', [], ['hunt.faults.1.crash a.yaml']],
  ['hunt: { faults: [ { crash: greeter-3 } ], nodes: [ 1, 4 ] }', [], []],
  ['hunt: { faults: [ { crash: any } ], nodes: [ 1, 1001 ] }', [], []],
  ['hunt: { faults: [ { crash: any } ] }', ['hunt.faults=[ { crash: x } ]'], ['hunt.faults.0.crash --set hunt.faults']],
])('the mistakes in the faults of %s %j', (hunt, overrides, mistakes) => {
  const text = `system: greeters\nduration: 9s\n${hunt}\n`;
  const scenario = { ...plainOf(text), ...(overrides.length > 0 && { hunt: { faults: [{ crash: 'x' }] } }) };
  const base = createHuntBase(scenario, planFromRaw(scenario, SYSTEMS));
  const found = validateFaultTemplates(base, text, { file: 'a.yaml', systems: SYSTEMS, overrides });
  expect(found.map(({ path, file }) => `${path} ${file}`)).toEqual(mistakes);
});
