import { expect, test } from 'vitest';
import { inferReleaseOfFinding } from '../../../sim/migrations/finding.ts';

test.each([
  ['# Shows: a bug.\n# Expect: it fails.\n', '0.6.0 or earlier'],
  ['# Name the program with --bin.\r\n', '0.6.0 or earlier'],
  ['# Expect: it fails. Ask why.\n', undefined],
])('a scenario that begins with %j is a finding of release %s', (text, release) => {
  expect(inferReleaseOfFinding(text)).toBe(release);
});
