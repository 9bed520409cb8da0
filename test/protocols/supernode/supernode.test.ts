import { expect } from 'vitest';
import { holdersOf } from '../../../protocols/common/holder-index.ts';
import { addressesIn, get } from '../../../protocols/common/trie.ts';
import type { SupernodeState } from '../../../protocols/supernode/state.ts';
import { fc, test as property } from '../../support/property.ts';
import { Driver } from '../../support/protocols/driver.ts';
import { supernodeFixture } from './machines.ts';
import { idFor } from './runs.ts';

// A supernode's index, led by random inputs, against a plain map of who registered what last and how often it was missed.

const NAMES = ['a', 'b', 'c', 'd'];
const resource = (name: string) => `{key: #${name}, location: ${name}}`;
const node = fc.integer({ min: 2, max: 5 });
const input = fc.oneof(
  fc.record({ kind: fc.constant('registers' as const), node, names: fc.subarray(NAMES) }),
  fc.record({ kind: fc.constant('misses' as const), node }),
  fc.record({ kind: fc.constant('answers' as const), node }),
  fc.record({ kind: fc.constant('left' as const), node }),
);

property.prop([fc.array(input, { maxLength: 60 }), fc.integer({ min: 1, max: 3 })])(
  'the index is what a map says',
  (inputs, strikes) => {
    const driver = new Driver(
      { ...supernodeFixture, watch: undefined },
      { variant: 'hardened', settings: { strikes } },
    );
    driver.run('start supernode');
    const state = () => driver.state as SupernodeState;
    const model = new Map<number, { names: readonly string[]; misses: number }>();
    for (const one of inputs) {
      const registration = get(state().registrations, one.node)?.number ?? -1;
      const tag = `tag check {node: ${one.node}, registration: ${registration}, operation: null, reported: false}`;
      const known = model.get(one.node);
      switch (one.kind) {
        case 'registers':
          driver.run(`request from n${one.node}: register {name: node, resources: [${one.names.map(resource)}]}`);
          model.set(one.node, { names: one.names, misses: 0 });
          break;
        case 'misses':
          driver.run(`failure from n${one.node}: timeout ${tag}`);
          if (known !== undefined) known.misses += 1;
          if (known?.misses === strikes) model.delete(one.node);
          break;
        case 'answers':
          driver.run(`reply from n${one.node}: healthy ${tag}`);
          if (known !== undefined) known.misses = 0;
          break;
        case 'left':
          driver.run(`reply from n${one.node}: registeredElsewhere ${tag}`);
          model.delete(one.node);
      }
      expect(addressesIn(state().registrations)).toEqual([...model.keys()].sort());
      for (const name of NAMES) {
        const holders = holdersOf(state().index, idFor(name)).map((held) => held.holder);
        const wanted = [...model].filter(([, { names }]) => names.includes(name)).map(([one]) => one);
        expect(holders.toSorted()).toEqual(wanted.toSorted());
      }
      for (const [address, { misses }] of model) expect(get(state().strikes, address) ?? 0).toBe(misses);
    }
  },
);
