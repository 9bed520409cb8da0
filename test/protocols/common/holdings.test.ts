// Who has held which key since when, against a list of all updates.

import { expect, test } from 'vitest';
import { findHolderSince, heldSinceUs, NO_HOLDINGS, setKeys } from '../../../protocols/common/holdings.ts';
import { fc, test as property } from '../../support/property.ts';

const HOLDERS = [0, 1, 2, 3];
const key = fc.constantFrom('a', 'b', 'c');
/** The keys come in any order, and may repeat. */
const update = fc.record({ holder: fc.constantFrom(...HOLDERS), keys: fc.array(key, { maxLength: 4 }) });

property.prop([fc.array(update, { maxLength: 40 }), key, fc.nat(40)])(
  'holdings know since when each holder has had a key without a break',
  (updates, key, sinceUs) => {
    const holdings = updates.reduce((before, { holder, keys }, us) => setKeys(before, holder, keys, us), NO_HOLDINGS);
    // The first update of the holder after the last one that lacked the key.
    const timesUs = HOLDERS.map((holder) => {
      const breakUs = updates.findLastIndex((one) => one.holder === holder && !one.keys.includes(key));
      const startUs = updates.findIndex((one, us) => one.holder === holder && us > breakUs);
      return startUs < 0 ? Infinity : startUs;
    });
    expect(HOLDERS.map((holder) => heldSinceUs(holdings, holder, key))).toEqual(timesUs);
    const oldestUs = Math.min(...timesUs);
    expect(findHolderSince(holdings, key, sinceUs)).toBe(oldestUs <= sinceUs ? timesUs.indexOf(oldestUs) : null);
  },
);

property.prop([fc.shuffledSubarray([2, 3, 17, 40, 41], { minLength: 5 })])(
  'the oldest holder does not depend on the order of simultaneous updates',
  (holders) => {
    const hold = (all: number[]) => all.reduce((now, one) => setKeys(now, one, ['a'], 5), NO_HOLDINGS);
    expect(hold(holders)).toEqual(hold([2, 3, 17, 40, 41]));
    expect(findHolderSince(setKeys(hold(holders), 1, ['a'], 6), 'a', 9)).toBe(2);
  },
);

test('a holder that keeps its keys changes nothing, and one that loses all leaves nothing behind', () => {
  const holdings = setKeys(NO_HOLDINGS, 1, ['a'], 0);
  expect(setKeys(holdings, 1, ['a'], 5)).toBe(holdings);
  expect(setKeys(holdings, 1, [], 5)).toEqual(NO_HOLDINGS);
});
