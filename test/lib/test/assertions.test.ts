import assert from 'node:assert';
import { expect, test } from 'vitest';
import { describeAssertion } from '../../../lib/test/assertions.ts';

/** The lines after the runner's own message. */
function listDifferences(fail: () => void): readonly string[] {
  try {
    fail();
  } catch (error) {
    return describeAssertion(error)
      .message.split('\n')
      .slice(1)
      .map((line) => line.trim());
  }
  throw new Error('the assertion has passed');
}

const peers = (down: number) => [1, 8, 14, 21].map((id) => ({ id, up: id !== down }));
const UP = '3.up: found false, expected true';

test.each([
  ['toEqual', () => expect(peers(21)).toEqual(peers(0)), [UP]],
  ['toStrictEqual', () => expect(peers(21)).toStrictEqual(peers(0)), [UP]],
  ['deepStrictEqual', () => assert.deepStrictEqual(peers(21), peers(0)), [UP]],
  ['toMatchObject', () => expect(peers(21)).toMatchObject(peers(0).map(() => ({ up: true }))), [UP]],
  ['a matcher', () => expect(peers(21)).toEqual(peers(0).map(() => ({ id: expect.any(Number), up: true }))), [UP]],
  ['a Map', () => expect(new Map([['a', 1]])).toEqual(new Map([['a', 2]])), ['a: found 1, expected 2']],
  [
    'a matcher in a Map',
    () =>
      expect(new Map(Object.entries({ a: 1, b: 2 }))).toEqual(new Map(Object.entries({ a: expect.any(Number), b: 3 }))),
    ['b: found 2, expected 3'],
  ],
  [
    'a Set, whose order does not count',
    () => expect(new Set([1, 2, 3])).toEqual(new Set([3, 2, 4])),
    ['1: found 1, expected nothing', '4: found nothing, expected 4'],
  ],
  ['a missing item', () => expect([1]).toEqual([1, 2]), ['1: found nothing, expected 2']],
  ['long texts', () => expect(`${'x'.repeat(50)}a`).toBe(`${'x'.repeat(50)}b`), [expect.stringMatching(/xa.*xb/)]],
  ['values that the message has', () => expect(1).toBe(2), []],
  ['toContainEqual', () => expect(peers(21)).toContainEqual({ id: 21, up: true }), []],
  ['toContain', () => expect(peers(0).map(({ id }) => id)).toContain(7), []],
  ['not', () => expect(peers(0)).not.toEqual(peers(0)), []],
])('a failed assertion shows what differs: %s', (_, fail, lines) => {
  expect(listDifferences(fail)).toEqual(lines);
});

test('the same assertion shows its latest values, although its message abbreviates them', () => {
  const [first, second] = [14, 21].map((down) => listDifferences(() => expect(peers(down)).toEqual(peers(0))));
  expect([first, second]).toEqual([['2.up: found false, expected true'], [UP]]);
});
