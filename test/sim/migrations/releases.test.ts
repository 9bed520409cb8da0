import { expect, test } from 'vitest';
import packageJson from '../../../package.json' with { type: 'json' };
import { isEarlier } from '../../../sim/migrations/releases.ts';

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

test('without a second release, it compares with this one', () => {
  expect([isEarlier('0.20.0'), isEarlier(packageJson.version), isEarlier('999.0.0')]).toEqual([true, false, false]);
});
