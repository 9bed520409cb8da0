import { describe, expect, test } from 'vitest';
import { isNewer, isSame, sameNames, versionText } from '../../../protocols/gossip/metadata.ts';
import { fc, test as property } from '../../support/property.ts';

describe('the order of versions', () => {
  test.each([
    { a: [0, 1], b: [0, 0], newer: true },
    { a: [0, 0], b: [0, 0], newer: false },
    { a: [0, 0], b: [0, -1], newer: true },
    // A new life ranks above whatever the last one counted up to.
    { a: [2, 0], b: [1, 99], newer: true },
    { a: [1, 99], b: [2, 0], newer: false },
  ])('$a against $b', ({ a, b, newer }) => {
    const rank = ([incarnation, version]: readonly number[]) => ({ incarnation, version });
    expect(isNewer(rank(a), rank(b))).toBe(newer);
  });

  const rank = fc.record({ incarnation: fc.nat(3), version: fc.integer({ min: -1, max: 3 }) });
  property.prop([rank, rank])('is total', (a, b) => {
    expect([isNewer(a, b), isNewer(b, a), isSame(a, b)].filter(Boolean)).toHaveLength(1);
  });
});

property.prop([fc.array(fc.string(), { maxLength: 3 }), fc.array(fc.string(), { maxLength: 3 })])(
  'names are the same if written the same',
  (a, b) => {
    expect(sameNames(a, b)).toBe(JSON.stringify(a) === JSON.stringify(b));
    expect(sameNames(a, [...a])).toBe(true);
  },
);

test.each([
  [{ incarnation: 0, version: 7 }, '7'],
  [{ incarnation: 2, version: 0 }, '2.0'],
  [{ incarnation: 1, version: -1 }, 'none'],
])('the version %o is written as %s', (rank, text) => {
  expect(versionText(rank)).toBe(text);
});
