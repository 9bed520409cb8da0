import { expect, test } from 'vitest';
import { findRequest } from '../../../sim/migrations/live-log.ts';

test.each([
  ['equal', { a: 2 }, [{ a: 1 }, { a: 2 }, { a: 2 }]],
  [
    'renamed',
    { a: 2, b: 1 },
    [
      { x: 1, y: 2 },
      { x: 2, y: 1 },
    ],
  ],
  [
    'wrapped',
    7,
    [
      { kind: 'k', id: 6 },
      { kind: 'k', id: 7 },
    ],
  ],
])('a logged tag finds its request if the tags are %s', (_, logged, tags) => {
  const pending = tags.map((tag) => ({ to: 1, tag }));
  expect(findRequest(pending, { to: 1, tag: logged })).toBe(1);
});

test('the index counts the requests to all peers, but only one to the peer that responded fits', () => {
  const pending = [
    { to: 2, tag: 'same' },
    { to: 1, tag: 'other' },
  ];
  expect(findRequest(pending, { to: 1, tag: 'same' })).toBe(1);
  expect(findRequest(pending, { to: 3, tag: 'same' })).toBeUndefined();
});
