import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { modify } from '../../../lib/modify/modify.ts';
import { chord } from '../../../protocols/chord/index.ts';
import { defineSystem, planOf, Simulation } from '../../../sim/index.ts';
import { isLong } from '../../support/long.ts';
import { root } from '../../support/repository.ts';

const idle = { start: () => 0, handle: (state: number) => state };
const mine = modify(chord, { name: 'mine' });

test.each([
  ['a built-in system', chord, {}, { code: 'built-in', isTested: true }],
  ['a strict run of it', chord, { strict: true }, { code: 'built-in', isTested: false }],
  ['a copy of it', { ...chord }, {}, { code: 'built-in', isTested: false }],
  ['a modification', mine, {}, { code: 'modified', isTested: false }],
  ['a modification that is off', mine, { traits: { modified: false } }, { code: 'built-in', isTested: false }],
  ["a user's system", defineSystem({ name: 'idle', roles: { idle } }), {}, { code: 'own', isTested: false }],
])('the plan says whose code runs: %s', (_, system, parts, expected) => {
  const { code, isTested } = planOf(system, parts);
  expect({ code, isTested }).toEqual(expected);
});

test('a system that a program puts into a plan is not taken for the tested one', () => {
  const plan = planOf(chord, { nodes: 2 });
  expect(new Simulation({ ...plan, system: { ...chord } }).plan.isTested).toBe(false);
  expect(new Simulation(plan).plan).toBe(plan);
});

test.runIf(isLong)('a built-in system is tested, whatever else a program has imported', () => {
  const program = `import { chord } from './protocols/chord/index.ts';
    import { planOf } from './sim/scenario/plan-of.ts';
    console.log(planOf(chord).isTested);`;
  const printed = execFileSync(process.execPath, ['--input-type=module', '-e', program], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(printed).toContain('true');
});
