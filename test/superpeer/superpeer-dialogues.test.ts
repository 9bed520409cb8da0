/**
 * A superpeer and the balancer, step by step, with all their effects. The superpeers are 0 to 3, the balancer is 4, the
 * peers are 5 to 7, and later processes have joined. `-u` writes the new text.
 */
import { expect, test } from 'vitest';
import { balancer } from '../../protocols/superpeer/balancer.ts';
import { superpeer as system } from '../../protocols/superpeer/index.ts';
import type { Query } from '../../protocols/superpeer/messages.ts';
import { describe } from '../../protocols/superpeer/show/describe.ts';
import type { BalancerState, SuperpeerState } from '../../protocols/superpeer/state.ts';
import { superpeer as machine } from '../../protocols/superpeer/superpeer.ts';
import type { BalancerRole, SuperpeerRole } from '../../protocols/superpeer/types.ts';
import { planOf, SECOND, type Traits } from '../../sim/index.ts';
import { Dialogue, dialogues } from '../support/protocols/dialogue.ts';
import type { Variant } from '../support/protocols/superpeer/harness.ts';

const TIMES = {
  pingTimeout: '600ms',
  requestTimeout: '800ms',
  searchTimeout: '300ms',
  peerPingEvery: '3s',
  fileSize: '2kB',
};
const PARTNERS = { redundancy: 2 };
const PING = { kind: 'ping' } as const;
const PING_PEERS = { kind: 'pingPeers' } as const;
const GOODBYE = { kind: 'goodbye' } as const;
const ASSIGN = { kind: 'assign' } as const;
const MISS = { kind: 'miss', incomplete: false } as const;

const configOf = (variant: Variant, settings: object, traits: Traits = {}) =>
  planOf(system, { variant, traits, nodes: 3, settings: { ...TIMES, ...settings } }).config;

/** Each other superpeer is a field of its own, so that a transcript shows only the one that has changed. */
function fieldsOf(state: SuperpeerState | BalancerState) {
  const { others, ...rest } = describe.state!(state, String) as BalancerState;
  return { ...rest, ...Object.fromEntries(others.map(({ superpeer, ...fields }) => [`other ${superpeer}`, fields])) };
}

function starting(variant: Variant, settings = {}, traits: Traits = {}, neighbours = [1, 2, 3], self = 0) {
  const boot = { role: 'superpeer', name: 'hub', neighbours } as const;
  return new Dialogue<SuperpeerRole>({ machine, config: configOf(variant, settings, traits), self, boot, fieldsOf });
}

const started = (...parts: Parameters<typeof starting>) => starting(...parts).given(`${parts[0]}, started`);

const withPartner = (variant: Variant, settings = {}) =>
  starting(variant, { ...PARTNERS, ...settings })
    .fails(1, 'copyIndex')
    .given(`${variant}, with the partner 1; 2 and 3 are partners too`);

function balancing(settings = {}) {
  const config = configOf('described', settings);
  return new Dialogue<BalancerRole>({ machine: balancer, config, self: 4, boot: { role: 'balancer' }, fieldsOf });
}

const registration = (peer: number, resources: readonly string[], version: number | null = null) =>
  ({ kind: 'register', name: `p${peer}`, version, resources }) as const;
const pong = (peers: number) => ({ kind: 'pong', peers }) as const;
const search = (name: string) => ({ kind: 'search', name }) as const;
const upload = (name: string) => ({ kind: 'upload', name, bytes: 1 }) as const;
const lookup = (name: string, ttl: number, query: Partial<Query> = {}) =>
  ({ kind: 'lookup', name, ttl, query: { origin: 3, startedAtUs: 0, number: 1, ...query } }) as const;

const withPeers = (variant: Variant, settings = {}) =>
  starting(variant, settings)
    .asked(5, registration(5, ['b', 'a'], 1))
    .asked(6, registration(6, ['c', 'a', 'd'], 1))
    .asked(7, registration(7, ['a'], 1))
    .given(`${variant}, 5 has b and a, 6 has c, a and d, 7 has a`);

const PEERS = {
  'starts, and registers a peer until it leaves': () =>
    starting('hardened')
      .asked(5, { kind: 'keepAlive' })
      .asked(5, registration(5, ['a'], 2))
      .asked(5, registration(5, ['old'], 1))
      .asked(5, { kind: 'keepAlive' })
      .asked(5, { kind: 'unregister' }),
  'lists its index by name, and the superpeers by address': () =>
    withPeers('described')
      .asked(5, { kind: 'listResources' })
      .datagram(2, GOODBYE)
      .asked(5, { kind: 'listSuperpeers' }),
  'removes a peer at the second miss in a row, or if it has another superpeer': () =>
    withPeers('hardened')
      .timer(PING_PEERS)
      .fails(5, 'ping')
      .fails(6, 'ping')
      .hears(7, 'ping', pong(0))
      .timer(PING_PEERS)
      .hears(5, 'ping', pong(0))
      .fails(6, 'ping')
      .hears(7, 'ping', { kind: 'notYours' }),
  'ignores pings of a peer that has registered again, or has left': () =>
    withPeers('hardened')
      .timer(PING_PEERS)
      .asked(5, registration(5, [], 2))
      .asked(6, { kind: 'unregister' })
      .given('pings on their way; since then 5 has registered again, and 6 has left')
      .hears(5, 'ping', { kind: 'notYours' })
      .fails(6, 'ping'),
  'stores an upload on another peer that lacks it, and has the fewest files': () =>
    withPeers('hardened')
      .asked(6, upload('new'))
      .hears(7, 'store', { kind: 'stored', version: 2, resources: ['a', 'new'] })
      .asked(7, upload('other'))
      .fails(5, 'store', 'reset')
      .asked(7, upload('b'))
      .asked(6, { kind: 'unregister' })
      .hears(6, 'store', { kind: 'stored', version: 2, resources: ['b'] }),
  'stores it on the peer that uploads only if no other one lacks it': () =>
    started('described')
      .asked(5, upload('a'))
      .asked(5, registration(5, []))
      .asked(5, upload('a'))
      .hears(5, 'store', { kind: 'stored', version: null, resources: ['a'] })
      .asked(5, upload('a')),
  'names the first holder if all have it': () => withPeers('described').asked(7, upload('a')),
  'copies only the peers that it does not know from its partner': () =>
    starting('hardened', PARTNERS)
      .asked(5, registration(5, ['a'], 1))
      .asked(2, lookup('b', 1))
      .hears(1, 'copyIndex', {
        kind: 'indexCopy',
        registrations: [5, 6].map((peer) => ({ peer, name: `p${peer}`, version: 7, resources: ['b'] })),
      })
      .asked(2, lookup('c', 1))
      .asked(1, { kind: 'copyIndex' }),
  'notes once that a superpeer is gone, and once that it is back': () =>
    withPeers('described')
      .timer(PING)
      .fails(1, 'ping')
      .datagram(1, GOODBYE)
      .datagram(9, GOODBYE)
      .at(SECOND)
      .timer(PING)
      .hears(1, 'ping', pong(4))
      .hears(2, 'ping', pong(1)),
  'meets a superpeer that joined later, and no other process that pings it': () =>
    withPeers('described').asked(4, PING).asked(8, PING).asked(8, PING),
  'one that joined later pings at once, also the balancer': () =>
    starting('described', {}, {}, [0], 8).timer(PING).hears(4, 'ping', pong(0)).asked(9, { kind: 'listSuperpeers' }),
  'but only if there is one': () => started('described', { balancer: false }, {}, [0], 8).timer(PING).leaves(),
  'says goodbye to all that it knows': () => withPeers('described').leaves(),
};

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

const BALANCER = {
  'takes the live groups in turn, and begins again after the last one': () =>
    balancing()
      .asked(5, ASSIGN)
      .datagram(1, GOODBYE)
      .asked(6, ASSIGN)
      .datagram(3, GOODBYE)
      .asked(7, ASSIGN)
      .asked(8, PING)
      .asked(5, ASSIGN)
      .asked(6, ASSIGN),
  'counts only the peers of live partners, and takes the first of equal groups': () =>
    balancing({ ...PARTNERS, balance: 'leastLoaded' })
      .given('two groups, least loaded')
      .timer(PING)
      .hears(0, 'ping', pong(1))
      .hears(1, 'ping', pong(9))
      .hears(2, 'ping', pong(2))
      .fails(3, 'ping')
      .asked(5, ASSIGN)
      .datagram(1, GOODBYE)
      .asked(6, ASSIGN)
      .asked(7, ASSIGN)
      .asked(5, ASSIGN),
  'has no superpeer if all are gone': () =>
    balancing({ superpeers: 1 }).given('one superpeer').datagram(0, GOODBYE).asked(5, ASSIGN),
};

test('how a superpeer keeps its peers, and watches other superpeers', async () => {
  await expect(dialogues(PEERS)).toMatchFileSnapshot('superpeer-peers.txt');
});

test('how a superpeer searches', async () => {
  await expect(dialogues(SEARCHES)).toMatchFileSnapshot('superpeer-searches.txt');
});

test('how the balancer assigns peers', async () => {
  await expect(dialogues(BALANCER)).toMatchFileSnapshot('balancer.txt');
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
