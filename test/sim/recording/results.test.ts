import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ResultChecksum, type ResultFields } from '../../../sim/recording/results.ts';

function hashAll(outcomes: readonly object[], fields?: ResultFields): ResultChecksum {
  const checksum = new ResultChecksum(fields);
  for (const [id, outcome] of outcomes.entries())
    checksum.add({ id, operation: { kind: 'get' }, outcome: { kind: 'ok', ...outcome } });
  return checksum;
}

function isSame(recorded: readonly object[], replayed: readonly object[]): boolean {
  const { text, fields } = hashAll(recorded);
  return hashAll(replayed, JSON.parse(JSON.stringify(fields))).text === text;
}

const mapOf = (size: number) => Object.fromEntries(Array.from({ length: size }, (_, i) => [`key${i}`, i]));

test.each([
  ['the order of fields', { a: 1, b: 2 }, { b: 2, a: 1 }],
  ['a new field', { a: 1 }, { a: 1, hops: 3 }],
  ['a new field in a list, whose name exists elsewhere', { a: 1, all: [{ b: 1 }] }, { a: 1, all: [{ a: 2, b: 1 }] }],
  ['a reworded reason', { reason: 'timeout' }, { reason: 'no response in time' }],
  ['a reworded failure', { kind: 'failed', message: 'no' }, { kind: 'failed', message: 'sorry' }],
])('%s is no difference', (_, before, now) => {
  expect(isSame([before], [now])).toBe(true);
});

test.each([
  ['another kind', {}, { kind: 'none' }],
  ['another value', { owner: { id: 1 } }, { owner: { id: 2 } }],
  ['another type', { a: 1 }, { a: '1' }],
  ['a missing field', { a: 1, b: 2 }, { a: 1 }],
  ['another text that is data', { message: 'buy milk' }, { message: 'buy bread' }],
  ['the order of a list', { all: [1, 2] }, { all: [2, 1] }],
  ['an item in a list that was empty', { all: [] }, { all: [{ a: 1 }] }],
  ['a new entry of a map', { files: {} }, { files: { 'a.txt': 1 } }],
  ['a new entry of a large map', mapOf(100), mapOf(101)],
])('%s is a difference', (_, before, now) => {
  expect(isSame([before], [now])).toBe(false);
});

test('any results equal themselves, although the list of fields grows while they are recorded', async () => {
  const key = fc.oneof(fc.constantFrom('a', 'b', '*', 'a.b', 'kind', '__proto__'), fc.string());
  const outcome = fc.record({ value: fc.anything({ key, maxDepth: 3 }) });
  await fc.assert(fc.property(fc.array(outcome), (all) => isSame(all, all)));
});

test('a large map does not make a large list of fields', () => {
  expect(JSON.stringify(hashAll([mapOf(5_000)]).fields).length).toBeLessThan(500);
});

test('a replay names the keys that it did not compare', () => {
  const { fields } = hashAll([{ entries: { apples: 1 } }]);
  expect([...hashAll([{ entries: { apples: 1, pears: 2 } }], fields).uncomparedKeys]).toEqual(['get.ok.entries.pears']);
});
