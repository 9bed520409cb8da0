/** Step by step, with all effects. The superpeers are 0 to 3, the balancer is 4, and the peers are 5 to 7. */

import { expect, test } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { dialogues } from '../../support/protocols/dialogue.ts';
import type { Variant } from '../../support/protocols/superpeer/harness.ts';
import { GOODBYE, lookup, PARTNERS, started, starting, withPeers } from './superpeer-harness.ts';

const MISS = { kind: 'miss', incomplete: false } as const;

const withPartner = (variant: Variant, settings = {}) =>
  starting(variant, { ...PARTNERS, ...settings })
    .fails(1, 'copyIndex')
    .given(`${variant}, with the partner 1; 2 and 3 are partners too`);
const search = (name: string) => ({ kind: 'search', name }) as const;

const SEARCHES = {
  'names the peer that registered first': () => withPeers('described').asked(7, search('a')).asked(1, lookup('a', 1)),
  'described: asks the live ones in turn, and never says that it was incomplete': () =>
    started('described')
      .datagram(2, GOODBYE)
      .asked(5, search('a'))
      .fails(1, 'lookup')
      .hears(3, 'lookup', MISS)
      .asked(1, lookup('a', 1)),
  'hardened: the first hit ends a search, and only that one': () =>
    started('hardened')
      .asked(5, search('a'))
      .asked(5, search('b'))
      .hears(2, 'lookup', { kind: 'hit', peer: 7, superpeer: 2 })
      .hears(1, 'lookup', MISS)
      .timer({ kind: 'searchDeadline', search: 1 })
      .timer({ kind: 'searchDeadline', search: 2 }),
  'a deadline without marksIncomplete is a plain miss': () =>
    started('described', {}, { keepsDeadline: true }, [1])
      .asked(5, search('a'))
      .timer({ kind: 'searchDeadline', search: 1 }),
  'hardened: a miss is complete only if each answer was': () =>
    started('hardened', {}, {}, [1])
      .asked(5, search('a'))
      .hears(1, 'lookup', MISS)
      .asked(5, search('a'))
      .hears(1, 'lookup', { kind: 'miss', incomplete: true })
      .asked(5, search('a'))
      .fails(1, 'lookup')
      .datagram(1, GOODBYE)
      .asked(5, search('a')),
  'hardened: a miss is incomplete before it has the index of its partner': () =>
    started('hardened', PARTNERS, {}, [1]).asked(5, search('a')).hears(1, 'lookup', MISS),
  'described: asks partners in turn, and the second one only after a failure': () =>
    withPartner('described')
      .asked(5, search('a'))
      .hears(3, 'lookup', MISS)
      .asked(5, search('a'))
      .fails(2, 'lookup')
      .fails(3, 'lookup'),
  'hardened: asks its own partner, and both of the others': () =>
    withPartner('hardened')
      .asked(5, search('a'))
      .hears(3, 'lookup', MISS)
      .hears(1, 'lookup', MISS)
      .hears(2, 'lookup', MISS),
  'passes a flood on to neither partner of the sender, nor to its own': () =>
    withPartner('hardened', { ttl: 2, topology: 'line' }).asked(2, lookup('a', 2)),
  'at the end of a flood, a miss is incomplete if it has other neighbours': () =>
    started('hardened', { topology: 'line' }, {}, [1, 2]).asked(1, lookup('a', 1)),
  'and complete if it has none': () => started('hardened', { topology: 'line' }, {}, [1]).asked(1, lookup('a', 1)),
  'knows a query by its origin, its start and its number, for two time-outs': () =>
    started('hardened', { ttl: 2 }, {}, [1, 2])
      .asked(1, lookup('a', 2))
      .asked(2, lookup('a', 2))
      .asked(1, lookup('a', 1, { origin: 2 }))
      .at(1)
      .asked(1, lookup('a', 1, { startedAtUs: 5 }))
      .at(1.2 * SECOND)
      .asked(1, lookup('a', 1, { number: 2 })),
  'knows its own query when it comes back': () =>
    started('described', { ttl: 2 }, {}, [1])
      .asked(5, search('a'))
      .asked(1, lookup('a', 2, { origin: 0 })),
  'without a mark it asks the one that has asked it': () =>
    started('described', {}, { marksSearches: false }, [1]).asked(1, {
      kind: 'lookup',
      name: 'a',
      ttl: 1,
      query: null,
    }),
};

test('how a superpeer searches', async () => {
  await expect(dialogues(SEARCHES)).toMatchFileSnapshot('testdata/superpeer-searches.txt');
});

test.each([
  [{ marksSearches: false }, 32, ['reply 33: miss { incomplete: false }']],
  [{ marksSearches: false, marksIncomplete: true }, 32, ['reply 33: miss { incomplete: true }']],
  [{ marksSearches: true }, 33, null],
])('with %o, %i of 33 searches wait for the others', (traits, waiting, replies) => {
  const superpeer = starting('described', {}, traits, [1]);
  for (let i = 0; i < 33; i++) superpeer.asked(5, search('a'));
  expect([superpeer.state.searches.length, superpeer.text.match(/reply .*/g)]).toEqual([waiting, replies]);
});
