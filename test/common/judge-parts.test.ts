// What the judges of supernodes and superpeers share: registrations, who served what, and views of the world.
import { describe, expect, test } from 'vitest';
import {
  EMPTY_INDEX,
  holdersOf,
  type Item,
  includes,
  itemsOf,
  removeHolder,
  setItems,
  setItemsExclusively,
} from '../../protocols/common/holder-index.ts';
import { addIncident, NO_INCIDENTS } from '../../protocols/common/incidents.ts';
import {
  checkIndexes,
  EMPTY_REGISTRY,
  findRegistries,
  type Registry,
  register,
  unregister,
} from '../../protocols/common/registrations.ts';
import {
  correctIf,
  createObserver,
  NO_SEARCHES,
  recordSearchResult,
  type SearchJudgeState,
  verdictOnUnregistered,
} from '../../protocols/common/searches.ts';
import { stoppedText } from '../../protocols/common/texts.ts';
import {
  EMPTY_TIMELINE,
  findPresentSince,
  findServingSince,
  type HolderStatus,
  setServing,
  updateHolder,
} from '../../protocols/common/timeline.ts';
import {
  byName,
  entriesOf,
  forEachDifference,
  get,
  hashOf,
  type Key,
  remove,
  set,
  type Trie,
} from '../../protocols/common/trie.ts';
import {
  allAddresses,
  firstViolation,
  liveIn,
  liveProcesses,
  nameOf,
  processesWithRole,
  violationListing,
} from '../../protocols/common/world.ts';
import { byAddress, type Observation, type ProtocolTypes, type World } from '../../sim/protocol.ts';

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

describe('the world', () => {
  test('has processes by role, live or not', () => {
    expect(allAddresses(world)).toEqual([0, 1, 2, 3, 4]);
    expect(liveProcesses(world).map(({ name }) => name)).toEqual(['hub', 'ana', 'ben', 'tom']);
    expect(processesWithRole(world, 'peer').map(({ name }) => name)).toEqual(['ana', 'ben', 'eva', 'tom']);
    expect(liveIn(world, 'peer', 0, 4)).toEqual([
      [1, { role: 'peer' }],
      [2, { role: 'peer' }],
    ]);
  });

  test('has names, also for an address that no process has', () => {
    expect([nameOf(4, world), nameOf(5, world)]).toEqual(['tom', byAddress(5)]);
    expect([stoppedText(3, world), stoppedText(1, world)]).toEqual([
      'eva stopped 5s before',
      'ana stopped just before',
    ]);
  });

  test('has violations that list processes, or count incidents', () => {
    expect([violationListing('late', [], world), violationListing('late', [1, 2], world)]).toEqual([
      null,
      { message: 'late: ana, ben', processes: [1, 2] },
    ]);
    const once = addIncident(NO_INCIDENTS, 'first');
    expect([NO_INCIDENTS, once, addIncident(once, 'second')].map(firstViolation)).toEqual([
      null,
      { message: 'first', processes: [] },
      { message: 'first (2 such cases, this is the first)', processes: [] },
    ]);
  });
});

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

describe('an index', () => {
  test('compares items field by field', () => {
    const here = { key: 'a', place: 'x' };
    const others: Item[] = [{ ...here }, { key: 'a' }, { ...here, key: 'b' }, { ...here, place: 'y' } as Item];
    expect(others.map((other) => includes([other], here))).toEqual([true, false, false, false]);
  });

  test('has an item once, even if a list has it twice', () => {
    const index = setItems(EMPTY_INDEX, 1, items('aa'));
    expect(holdersOf(index, 'a')).toEqual([{ holder: 1, item: { key: 'a' } }]);
    expect(removeHolder(index, 1)).toEqual(EMPTY_INDEX);
  });

  test('with one holder for each key stays the same object if that holder says the same again', () => {
    const index = setItemsExclusively(EMPTY_INDEX, 1, items('ab'));
    expect(setItemsExclusively(index, 1, items('ab'))).toBe(index);
  });
});

describe('a holder', () => {
  const live = (has: string, registeredNow = ''): HolderStatus => ({
    isLive: true,
    has: items(has),
    registeredNow: items(registeredNow),
  });
  const dead = (has: string): HolderStatus => ({ isLive: false, has: items(has) });

  test.each<[string, HolderStatus[], number, string, string]>([
    ['has files before it serves them', [live('ab')], 0, '', 'ab'],
    ['serves what it has and has registered', [live('ab'), live('ab', 'ac')], 1, 'a', 'ab'],
    ['did not serve it before', [live('ab'), live('ab', 'a')], 0, '', 'ab'],
    ['stops serving what it loses', [live('ab', 'ab'), live('b')], 1, 'b', 'b'],
    ['must register a file that it gets back', [live('a', 'a'), live(''), live('a')], 2, '', 'a'],
    ['has nothing while it is dead', [live('a', 'a'), dead('a')], 1, '', ''],
    ['serves again when it is back', [live('a', 'a'), dead('a'), live('a')], 2, 'a', 'a'],
    ['but with a break', [live('a', 'a'), dead('a'), live('a')], 1, '', ''],
  ])('%s', (_what, history, sinceUs, served, present) => {
    const timeline = history.reduce((before, status, us) => updateHolder(before, 1, status, us), EMPTY_TIMELINE);
    const keys = (holderSince: typeof findServingSince) =>
      [...'abc'].filter((key) => holderSince(timeline, key, sinceUs) === 1).join('');
    expect([keys(findServingSince), keys(findPresentSince)]).toEqual([served, present]);
  });

  test('that goes on serving changes nothing, and one that stops leaves nothing behind', () => {
    const timeline = setServing(EMPTY_TIMELINE, 'a', 1, true, 0);
    expect(setServing(timeline, 'a', 1, true, 5)).toBe(timeline);
    expect(setServing(timeline, 'a', 1, false, 5)).toEqual(EMPTY_TIMELINE);
  });
});

describe('a judge of searches', () => {
  type Judged = SearchJudgeState & { readonly last?: string };
  const observe = createObserver<Types, Judged>(['search'], {
    started: (judged, address) => ({ ...judged, last: `${address} started` }),
    stopped: (judged, address) => ({ ...judged, last: `${address} stopped` }),
    changed: (judged, address, before, after) => ({
      ...judged,
      last: `${address} from ${before.role} to ${after.role}`,
    }),
    noted: (judged, address, note) => ({ ...judged, last: `${address} noted ${note.kind}` }),
  });
  const began = (kind: string) =>
    observe(NO_SEARCHES, { kind: 'began', record: { id: 4, operation: { kind }, startUs: 6 } as never }, world);

  test('passes each observation on', () => {
    const seen: Observation<Types>[] = [
      { kind: 'started', address: 1 },
      { kind: 'stopped', address: 2, status: 'down' },
      { kind: 'changed', address: 3, before: { role: 'peer' }, after: { role: 'hub' } },
      { kind: 'noted', address: 4, note: { kind: 'this' } },
    ];
    expect(seen.map((one) => observe(NO_SEARCHES, one, world).last)).toEqual([
      '1 started',
      '2 stopped',
      '3 from peer to hub',
      '4 noted this',
    ]);
  });

  test('rates an answer by the start of its search, and then forgets the search', () => {
    const answered = (judged: Judged) =>
      recordSearchResult(judged, 4, 9, (startUs) => [
        correctIf(false, 'wrong', `since ${startUs}`),
        correctIf(true, 'wrong', ''),
      ]);
    expect(answered(began('search'))).toEqual({ ...NO_SEARCHES, wrong: { count: 1, first: 'since 6' } });
    expect(began('other')).toBe(NO_SEARCHES);
    expect(answered(NO_SEARCHES).wrong.first).toBe('since 9');
  });

  test('does not blame a search for a holder that never registered', () => {
    expect([null, 1].map((holder) => verdictOnUnregistered(holder, 'a.txt', 'hub', world))).toEqual([
      { verdict: 'correct' },
      {
        verdict: 'unserved',
        formerly: 'correct',
        why: 'a.txt was not found: ana had it, but no hub had ever registered it',
      },
    ]);
  });
});

describe('a trie', () => {
  const trieOf = (keys: readonly Key[]) =>
    keys.reduce<Trie<string>>((trie, key) => set(trie, key, `value of ${key}`), null);
  /** FNV-1a of the empty text is this number, and a number counts with its low 32 bits. */
  const SAME_HASH: readonly Key[] = [0x811c9dc5, 0x1_811c9dc5, ''];

  test('orders keys with one hash: numbers first, and each kind ascending', () => {
    const [a, b, c] = SAME_HASH;
    for (const keys of [
      [a, b, c],
      [c, b, a],
      [b, c, a],
      [a, c, b],
    ])
      expect(entriesOf(trieOf(keys)).map(([key]) => key)).toEqual(SAME_HASH);
    const two = trieOf([a, b]);
    expect(get(two, c)).toBe(undefined);
    expect(remove(two, c)).toBe(two);
  });

  test('has the same order in every version, because runs depend on it', () => {
    expect([hashOf(1), hashOf('ab')]).toMatchInlineSnapshot(`
      [
        1753845952,
        2534842559,
      ]
    `);
    expect(
      entriesOf(trieOf(Array.from({ length: 24 }, (_, i) => i)))
        .map(([key]) => key)
        .join(' '),
    ).toMatchInlineSnapshot(`"0 21 1 2 19 4 13 23 17 7 14 15 18 8 9 6 11 12 20 10 3 5 16 22"`);
  });

  test('is shown by name, in the order of the addresses', () => {
    const trie = trieOf([4, 1]);
    expect(Object.entries(byName(trie, (address) => ALL[address].name))).toEqual([
      ['ana', 'value of 1'],
      ['tom', 'value of 4'],
    ]);
    expect(byName(trie, String, ({ length }) => length)).toEqual({ 1: 10, 4: 10 });
  });

  test('is compared without reading the parts that are shared', () => {
    let reads = 0;
    const leaf = set<string>(null, 1, 'a') as object;
    const counted = new Proxy(leaf, {
      get(target, name) {
        if (name === 'entries') reads++;
        return Reflect.get(target, name);
      },
    }) as Trie<string>;
    const before = set(counted, 2, 'b');
    const changed: Key[] = [];
    forEachDifference(before, set(before, 2, 'c'), (key) => changed.push(key));
    expect([changed, reads]).toEqual([[2], 0]);
  });
});
