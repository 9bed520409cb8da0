import { expect, test } from 'vitest';
import { formatProblems } from '../../../../../sim/scenario/errors/problem.ts';
import { createHuntBase } from '../../../../../sim/tools/hunt/variation/swarm.ts';
import { validateFaultTemplates } from '../../../../../sim/tools/hunt/variation/templates.ts';
import { planFromRaw } from '../../../../../sim/tools/runs/run.ts';
import { plainOf } from '../../../../support/cli/commands.ts';
import { SYSTEMS } from '../../../../support/load-text.ts';
import { baseOf } from '../toy-hunts.ts';

test('a fault of `hunt:` may name a process that only the largest run has', () => {
  const text = `system: greeters
duration: 2m
nodes: 8
hunt:
  nodes: [ 4, 12 ]
  faults:
    - { crash: greeter-11 }
    - { up to: 3, crash: greeter-12 }
`;
  const mistakes = validateFaultTemplates(baseOf(plainOf(text)), text, { file: 'a.yaml', systems: SYSTEMS });
  expect(formatProblems(mistakes, text)).toMatch(/^a\.yaml:8:26: hunt\.faults\.1\.crash: found "greeter-12", /);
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
