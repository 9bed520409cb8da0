import { expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { runStudy } from '../../../support/sim/tools.ts';

const listOverrides = (error: string) => Array.from(error.matchAll(/ --set (\S+=\S+)/g), ([, override]) => override);

test.each([
  ['supernode', 'healthEvery=1s'],
  ['supernode', 'healthEvery=1m'],
  ['supernode', 'healthTimeout=10s'],
  ['supernode', 'forgottenAfter=500ms'],
  ['superpeer', 'keepAliveEvery=100ms'],
  ['superpeer', 'pingTimeout=5s'],
  ['news', 'healthEvery=100ms'],
  ['news', 'takeoverAfter=100ms'],
  ['news', 'shipEvery=5s'],
  ['chord', 'replicas=12'],
  ['supernode', 'catalogue=2'],
  ['superpeer', 'numFiles=200'],
  ['gossip', 'catalogue=1'],
])('in %s, the hint for %s keeps that value, and makes the scenario valid', (system, setting) => {
  const load = (overrides: readonly string[]) =>
    loadScenario(`{ system: ${system}, duration: 1s, nodes: 20 }`, { file: 'a.yaml', systems, overrides });
  const remedy = listOverrides(formatProblems(load([`config.${setting}`]).problems));
  expect(remedy.join()).not.toContain(setting.split('=')[0]);
  expect(load([`config.${setting}`, ...remedy]).ok).toBe(true);
});

function study(keys: object): string {
  try {
    runStudy(systems.get('supernode'), '{ system: supernode, duration: 1s, nodes: 1 }', { measure: 'finds', ...keys });
    return 'ok';
  } catch (error) {
    return error.message;
  }
}

test('one error of a study names each linked setting with its value and cell, and its hint suits all cells', () => {
  const vary = { 'config.healthEvery': ['5s', '800ms', '20s', '2m'] };
  const error = study({ vary });
  expect(error).toMatch(/healthTimeout: 1s .*cell config.healthEvery=800ms/);
  expect(error).toMatch(/cell config.healthEvery=20s.*forgottenAfter \(15s\)/);
  expect(study({ vary, set: Object.fromEntries(listOverrides(error).map((each) => each.split('='))) })).toBe('ok');
});

test('a conflict of two factors has no hint, because --set cannot change them', () => {
  const error = study({ vary: { 'config.healthEvery': ['2s'], 'config.healthTimeout': ['1s', '3s'] } });
  expect(error).toContain('config.healthEvery=2s and config.healthTimeout=3s');
  expect(error).not.toContain('hint');
});
