/** Step by step, with all effects. The superpeers are 0 to 3, the balancer is 4, and the peers are 5 to 7. */

import { fc, test as property } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { holdersOf } from '../../../protocols/common/holder-index.ts';
import { addressesIn, get } from '../../../protocols/common/trie.ts';
import { SECOND } from '../../../sim/index.ts';
import { dialogues } from '../../support/protocols/dialogue.ts';
import { superpeerAt } from '../../support/protocols/superpeer/harness.ts';
import {
  GOODBYE,
  lookup,
  PARTNERS,
  PING,
  pong,
  registration,
  started,
  starting,
  withPeers,
} from './superpeer-harness.ts';

const PING_PEERS = { kind: 'pingPeers' } as const;
const upload = (name: string) => ({ kind: 'upload', name, bytes: 1 }) as const;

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

test('how a superpeer keeps its peers, and watches other superpeers', async () => {
  await expect(dialogues(PEERS)).toMatchFileSnapshot('testdata/superpeer-peers.txt');
});

// A superpeer's index, led by random inputs, against a plain map of who registered what last and how often it was missed.

const NAMES = ['a', 'b', 'c', 'd'];
const peer = fc.integer({ min: 9, max: 12 });
const input = fc.oneof(
  fc.record({
    kind: fc.constant('registers' as const),
    peer,
    names: fc.subarray(NAMES),
    version: fc.integer({ min: 1, max: 9 }),
  }),
  fc.record({ kind: fc.constant('unregisters' as const), peer }),
  fc.record({ kind: fc.constant('misses' as const), peer }),
  fc.record({ kind: fc.constant('answers' as const), peer }),
  fc.record({ kind: fc.constant('stores' as const), peer, version: fc.integer({ min: 1, max: 9 }) }),
);

interface Entry {
  names: readonly string[];
  version: number;
  misses: number;
}

property.prop([fc.array(input, { maxLength: 60 }), fc.integer({ min: 1, max: 3 })])(
  'the index is what a map says, and an older registration changes nothing',
  (inputs, strikes) => {
    const s = superpeerAt('hardened', { strikes });
    const model = new Map<number, Entry>();
    const register = (address: number, names: readonly string[], version: number) => {
      if ((model.get(address)?.version ?? 0) <= version) model.set(address, { names, version, misses: 0 });
    };
    for (const one of inputs) {
      const registration = get(s.state.registrations, one.peer)?.number ?? -1;
      const tag = { kind: 'pingPeer', peer: one.peer, registration } as const;
      const known = model.get(one.peer);
      switch (one.kind) {
        case 'registers':
          s.registers(one.peer, one.names, one.version);
          register(one.peer, one.names, one.version);
          break;
        case 'unregisters':
          s.gets({ kind: 'request', from: one.peer, id: 1, message: { kind: 'unregister' } });
          model.delete(one.peer);
          break;
        case 'misses':
          s.gets({ kind: 'failure', to: one.peer, reason: 'timeout', tag });
          if (known !== undefined) known.misses += 1;
          if (known?.misses === strikes) model.delete(one.peer);
          break;
        case 'answers':
          s.gets({ kind: 'reply', from: one.peer, message: { kind: 'pong', peers: 0 }, tag });
          if (known !== undefined) known.misses = 0;
          break;
        case 'stores': {
          const stored = { kind: 'stored', version: one.version, resources: ['d'] } as const;
          const store = { kind: 'store', request: 1, name: 'd', peer: one.peer } as const;
          s.gets({ kind: 'reply', from: one.peer, message: stored, tag: store });
          // It does not bring back a peer that has left meanwhile.
          if (known !== undefined) register(one.peer, ['d'], one.version);
        }
      }
      expect(addressesIn(s.state.registrations)).toEqual([...model.keys()].sort((a, b) => a - b));
      for (const name of NAMES) {
        const holders = holdersOf(s.state.index, name).map((held) => held.holder);
        const wanted = [...model].filter(([, { names }]) => names.includes(name)).map(([address]) => address);
        expect(holders.toSorted()).toEqual(wanted.toSorted());
      }
      for (const [address, { misses }] of model) expect(get(s.state.strikes, address) ?? 0).toBe(misses);
    }
  },
);
