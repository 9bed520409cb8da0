import { expect, test } from 'vitest';
import { holdersOf } from '../../../protocols/common/holder-index.ts';
import { addressesIn, get } from '../../../protocols/common/trie.ts';
import type { SuperpeerState } from '../../../protocols/superpeer/state.ts';
import { fc, test as property } from '../../support/property.ts';
import { Driver } from '../../support/protocols/driver.ts';
import { fixture } from './machines.ts';

test.each([
  [{ marksSearches: false }, 32, ['reply 33: miss']],
  [{ marksSearches: false, marksIncomplete: true }, 32, ['reply 33: miss {incomplete: true}']],
  [{ marksSearches: true }, 33, []],
])('with %o, %i of 33 searches wait for the others', (traits, waiting, replies) => {
  const driver = new Driver(fixture, { variant: 'described', traits });
  driver.run('start superpeer {neighbours: [1]}');
  const output = Array.from({ length: 33 }).flatMap(() => driver.run('request from n5: search {name: a}'));
  expect(output.filter((line) => line.startsWith('reply'))).toEqual(replies);
  expect((driver.state as SuperpeerState).searches).toHaveLength(waiting);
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
    const driver = new Driver({ ...fixture, watch: undefined }, { variant: 'hardened', settings: { strikes } });
    driver.run('start superpeer');
    const state = () => driver.state as SuperpeerState;
    const model = new Map<number, Entry>();
    const register = (address: number, names: readonly string[], version: number) => {
      if ((model.get(address)?.version ?? 0) <= version) model.set(address, { names, version, misses: 0 });
    };
    for (const one of inputs) {
      const registration = get(state().registrations, one.peer)?.number ?? -1;
      const tag = `tag pingPeer {peer: ${one.peer}, registration: ${registration}}`;
      const from = `from n${one.peer}`;
      const known = model.get(one.peer);
      switch (one.kind) {
        case 'registers':
          driver.run(`request ${from}: register {name: p, version: ${one.version}, resources: [${one.names}]}`);
          register(one.peer, one.names, one.version);
          break;
        case 'unregisters':
          driver.run(`request ${from}: unregister`);
          model.delete(one.peer);
          break;
        case 'misses':
          driver.run(`failure ${from}: timeout ${tag}`);
          if (known !== undefined) known.misses += 1;
          if (known?.misses === strikes) model.delete(one.peer);
          break;
        case 'answers':
          driver.run(`reply ${from}: pong {peers: 0} ${tag}`);
          if (known !== undefined) known.misses = 0;
          break;
        case 'stores': {
          const stored = `stored {version: ${one.version}, resources: [d]}`;
          const store = `store {request: 1, name: d, peer: ${one.peer}}`;
          driver.run(`reply ${from}: ${stored} tag ${store}`);
          // It does not bring back a peer that has left meanwhile.
          if (known !== undefined) register(one.peer, ['d'], one.version);
        }
      }
      expect(addressesIn(state().registrations)).toEqual([...model.keys()].sort((a, b) => a - b));
      for (const name of NAMES) {
        const holders = holdersOf(state().index, name).map((held) => held.holder);
        const wanted = [...model].filter(([, { names }]) => names.includes(name)).map(([address]) => address);
        expect(holders.toSorted()).toEqual(wanted.toSorted());
      }
      for (const [address, { misses }] of model) expect(get(state().strikes, address) ?? 0).toBe(misses);
    }
  },
);
