import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { chord } from '../../../protocols/chord/index.ts';
import { expectOneOf, expectResult } from './calls.ts';
import { checkGuarantee } from './model-based.ts';

const lookupOf = (key: number) => ({
  config: { idBits: 6, ids: [10, 40] },
  duration: '1s',
  script: [{ at: '0s', lookup: { node: '10', key } }],
});

/** In a ring of the peers 10 and 40, peer 40 owns the keys from 11 to 40. */
const LOOKUPS = {
  system: chord,
  cases: fc.integer({ min: 11, max: 40 }),
  scenario: lookupOf,
  check: ({ calls: [lookup] }) => expectResult(lookup, lookup.outcome.owner.id).toBe(40),
  numRuns: 20,
  minCheckedResults: { lookup: 20 },
  describedMayPass: 'there is no fault',
};

const ignore = () => {};

test('a guarantee that holds passes', async () => {
  await expect(checkGuarantee(LOOKUPS, ignore)).resolves.toBeInstanceOf(Set);
});

test('a counterexample is shrunk, and saved as a scenario file', async () => {
  const files: string[] = [];
  const tooManyKeys = { ...LOOKUPS, cases: fc.noBias(fc.integer({ min: 35, max: 63 })) };
  await expect(checkGuarantee(tooManyKeys, (file) => files.push(file))).rejects.toThrow('Save this as failure.yaml');
  expect(files.map((file) => parse(file))).toEqual([{ system: 'chord', ...lookupOf(41) }]);
});

test.each([
  ['checks no result', { check: ignore }, '0 results of lookup were checked'],
  ['lacks an operation', { minCheckedResults: { download: 20 } }, '0 results of download were checked'],
  ['misses a situation', { sometimes: ['a crash'] }, 'no case reached "a crash"'],
  ['cannot tell the variants apart', { describedMayPass: undefined }, 'some case with "variant: described"'],
  ['allows no value', { check: ({ calls: [lookup] }) => expectOneOf(lookup, 40, []) }, 'failure.yaml'],
])('a guarantee fails if it %s', async (_, change, message) => {
  await expect(checkGuarantee({ ...LOOKUPS, ...change }, ignore)).rejects.toThrow(message);
});
