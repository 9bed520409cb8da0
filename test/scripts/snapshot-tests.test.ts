import { expect, test } from 'vitest';
import { listSnapshotTests } from '../../scripts/snapshot-tests.ts';

const tests = listSnapshotTests('test');

test.each([
  ['a page of the manual', 'test/e2e/docs/reference.test.ts'],
  ['an inline snapshot', 'test/cli/run/junit.test.ts'],
  ['a transcript that a helper compares', 'test/protocols/chord/transcripts.test.ts'],
])('`npm run generate` renews %s', (_, file) => {
  expect(tests).toContain(file);
});

test('`npm run generate` renews no fingerprint, random stream or file of a release', () => {
  expect(tests.filter((file) => /compatibility\/|sim\/random\/|scenarios\/shipped\./.test(file))).toEqual([]);
});
