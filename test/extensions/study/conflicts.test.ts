/** Settings that depend on each other, when a study varies them. */
import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { runStudy } from '../support/study.ts';

const listOverrides = (error: string) => Array.from(error.matchAll(/ --set (\S+=\S+)/g), ([, override]) => override);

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
