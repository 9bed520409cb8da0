import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { isEarlier, pinVersion } from '../../../sim/migrations/releases.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';

test.each([
  ['0.3.9', '0.4.0', true],
  ['0.4.0', '0.4.0', false],
  ['0.4.1', '0.4.0', false],
  ['0.9.0', '0.10.0', true],
  ['1.0.0', '0.4.1', false],
  ['0.4', '0.4.0', false],
  ['0.4', '0.4.1', true],
  ['0', '0.0.1', true],
  ['0.4.0-rc.1', '0.4.0', false],
  ['0.4.9', '0.4.10', true],
  ['', '0.4.0', false],
])('version %j is earlier than %s: %s', (version, other, expected) => {
  expect(isEarlier(version, other)).toBe(expected);
});

test('a version is earlier by its first number, whatever follows', () => {
  expect([isEarlier('0.9.9', '1.0.0'), isEarlier('2.0.0', '1.9.9')]).toEqual([true, false]);
});

test.each(['0.1', '0.8', '0.10'])(
  '`version: %s`, which YAML reads as a number, selects the release with the patch number 0',
  (short) => {
    const listUncorrected = (line: string, ...overrides: string[]) =>
      loadScenario(`system: chord\nnodes: 2\nduration: 1s\n${line}`, { file: 'a.yaml', systems, overrides }).plan
        .uncorrected;
    const expected = listUncorrected(`version: ${short}.0`);
    expect(listUncorrected(`version: ${short}`)).toEqual(expected);
    expect(listUncorrected('', `version=${short}`)).toEqual(expected);
    expect(listUncorrected('version: 0.5')).not.toEqual(expected);
  },
);

test.each([
  ['', '0.13.0'],
  ['0.12.0', '0.12.0'],
  ['0.14.0', '0.13.0'],
])('a run that 0.13.0 stored with `--set version=%s` replays as version %s', (given, version) => {
  const run = { engine: '0.13.0', scenario: { text: 'version: 0.5.0' }, overrides: [`version=${given}`] };
  expect(pinVersion(run).overrides.at(-1)).toBe(`version=${version}`);
});
