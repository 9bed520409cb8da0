import { describe, expect, test } from 'vitest';
import { EMPTY_INDEX, type Item, itemsOf, setItems } from '../../../protocols/common/holder-index.ts';
import {
  checkIndexes,
  EMPTY_REGISTRY,
  findRegistries,
  type Registry,
  register,
  unregister,
} from '../../../protocols/common/registrations.ts';
import { set } from '../../../protocols/common/trie.ts';
import type { ProtocolTypes, World } from '../../../sim/protocol.ts';

interface Types extends ProtocolTypes {
  State: { readonly role: 'hub' } | { readonly role: 'peer' };
}

/** At 9s: a hub and four peers. `eva` stopped at 4s. */
const ALL = ['hub', 'ana', 'ben', 'eva', 'tom'].map((name, address) => {
  const role = address === 0 ? 'hub' : 'peer';
  return { address, name, role, state: { role }, stoppedAtUs: name === 'eva' ? 4_000_000 : null };
});
const world = {
  nowUs: 9_000_000,
  size: 5,
  process: (address: number) => ALL[address],
  alive: (address: number) => address !== 3,
} as unknown as World<Types>;
const items = (keys: string): readonly Item[] => [...keys].map((key) => ({ key }));

describe('a registry', () => {
  const registered = (state: Registry<Item>, holder: number, keys: string, version: number | null = null) =>
    register(state, holder, { name: ALL[holder].name, version }, items(keys), 7);

  test('numbers its registrations, and forgets the strikes of a holder that registers', () => {
    const first = registered(EMPTY_REGISTRY, 1, 'a', 5);
    expect(registered({ ...first, strikes: set<number>(null, 1, 2) }, 1, 'b', 6)).toEqual({
      registrations: set(null, 1, { name: 'ana', version: 6, number: 2, atUs: 7 }),
      index: setItems(EMPTY_INDEX, 1, items('b')),
      lastRegistration: 2,
      strikes: null,
    });
  });

  test.each([
    [5, 4, 'a'],
    [5, 5, 'b'],
    [5, null, 'b'],
    [null, -1, 'b'],
  ])('with version %s, after version %s has the item %s', (known, version, key) => {
    expect(itemsOf(registered(registered(EMPTY_REGISTRY, 1, 'a', known), 1, 'b', version).index, 1)).toEqual(
      items(key),
    );
  });

  test('forgets all of a holder that it unregisters', () => {
    const state = { ...registered(EMPTY_REGISTRY, 1, 'a'), strikes: set<number>(null, 1, 2) };
    expect(unregister(state, 1)).toEqual({ ...EMPTY_REGISTRY, lastRegistration: 1 });
    expect(unregister(state, 2)).toBe(state);
    expect(
      findRegistries<Registry<Item>>(1, [
        [0, EMPTY_REGISTRY],
        [4, state],
      ]),
    ).toEqual([[4, state]]);
  });

  test.each<[number, string, number[], string, string | null]>([
    [1, 'ab', [0], 'ba', null],
    [2, 'ab', [], 'ab', null],
    [3, 'ab', [0], 'ab', 'hub has eva, which is dead <0,3>'],
    [2, 'ab', [0], 'ab', 'hub does not have ana, which is registered with it <0,1>'],
    [1, 'ab', [], 'ab', 'hub has ana, which is not registered with it <0,1>'],
    [1, 'a', [0], 'ab', 'hub has a wrong list of the resources of ana <0,1>'],
    [1, 'ac', [0], 'ab', 'hub has a wrong list of the resources of ana <0,1>'],
  ])('that has holder %d with %s is checked against ana at %j with %s', (holder, keys, homes, has, text) => {
    const found = checkIndexes(
      [[0, registered(EMPTY_REGISTRY, holder, keys)]],
      [{ holder: 1, homes, items: items(has) }],
      world,
    );
    expect(found && `${found.message} <${found.processes}>`).toBe(text);
  });
});
