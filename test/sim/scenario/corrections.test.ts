import { expect, test } from 'vitest';
import { simulate } from '../../../lib/test.ts';
import { scripted } from '../../support/engine/scripted-system.ts';

const uncorrected = (line: string) =>
  simulate(scripted, `system: scripted\nduration: 1s\n${line}`).simulation.plan.uncorrected;

test('a scenario runs without the corrections that came after its version', () => {
  expect(uncorrected('version: 0.4.0')).toContain('faultsCompose');
  expect(uncorrected('version: 0.5.0') ?? []).not.toContain('faultsCompose');
});

test('a scenario without a version has all corrections', () => {
  expect(uncorrected('')).toBeUndefined();
});
