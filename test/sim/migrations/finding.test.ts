import { expect, test } from 'vitest';
import { inferReleaseOfFinding, isEarlierFinding } from '../../../sim/migrations/finding.ts';
import { THIS_RELEASE } from '../../../sim/migrations/releases.ts';

test.each([
  ['# Shows: a bug.\n# Expect: it fails.\n', '0.6.0 or earlier'],
  ['# Name the program with --bin.\r\n', '0.6.0 or earlier'],
  ['# Expect: it fails. Ask why.\n', undefined],
])('a scenario that begins with %j is a finding of release %s', (text, release) => {
  expect(inferReleaseOfFinding(text)).toBe(release);
});

test('a finding is an earlier one if its run names an earlier release', () => {
  const texts = ['# Run: version 0.20.0, seed 1.', `# Run: version ${THIS_RELEASE}.`, 'version: 0.20.0'];
  expect(texts.map(isEarlierFinding)).toEqual([true, false, false]);
});
