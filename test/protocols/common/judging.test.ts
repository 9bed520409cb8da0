// What the judges share: the world, searches, registrations, incidents and their texts.

import { describe, expect, test } from 'vitest';
import { EMPTY_INDEX, type Item, itemsOf, setItems } from '../../../protocols/common/holder-index.ts';
import { addIncident, countSearchResult, formatNames, NO_INCIDENTS } from '../../../protocols/common/incidents.ts';
import { createIndexCheck } from '../../../protocols/common/index-accuracy.ts';
import {
  EMPTY_REGISTRY,
  findRegistries,
  type Registry,
  register,
  unregister,
} from '../../../protocols/common/registrations.ts';
import {
  correctIf,
  createObserver,
  NO_SEARCHES,
  recordSearchResult,
  type SearchJudgeState,
  verdictOnUnregistered,
} from '../../../protocols/common/searches.ts';
import { beforeText, byKind, stoppedText } from '../../../protocols/common/texts.ts';
import { set } from '../../../protocols/common/trie.ts';
import {
  allAddresses,
  firstViolation,
  liveIn,
  liveProcesses,
  nameOf,
  processesWithRole,
  violationListing,
} from '../../../protocols/common/world.ts';
import { byAddress, type Observation, type ProtocolTypes, type World } from '../../../sim/protocol.ts';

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

describe('the world', () => {
  test('has processes by role, live or not', () => {
    expect(allAddresses(world)).toEqual([0, 1, 2, 3, 4]);
    expect(liveProcesses(world).map(({ name }) => name)).toEqual(['hub', 'ana', 'ben', 'tom']);
    expect(processesWithRole(world, 'peer').map(({ name }) => name)).toEqual(['ana', 'ben', 'eva', 'tom']);
    expect(liveIn(world, 'peer').map(([address]) => address)).toEqual([1, 2, 4]);
    expect(liveIn(world, 'peer', [0, 1, 2, 3])).toEqual([
      [1, { role: 'peer' }],
      [2, { role: 'peer' }],
    ]);
  });

  test('has names, also for an address that no process has', () => {
    expect([nameOf(4, world), nameOf(5, world)]).toEqual(['tom', byAddress(5)]);
    expect([stoppedText(3, world), stoppedText(1, world)]).toEqual([
      'eva stopped 5s earlier',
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
        verdict: 'unregistered',
        why: 'a.txt was not found: ana had it, but no hub had ever registered it',
      },
    ]);
  });
});

const items = (keys: string): readonly Item[] => [...keys].map((key) => ({ key }));

describe('a registry', () => {
  const registered = (state: Registry<Item>, holder: number, keys: string, version: number | null = null) =>
    register(state, holder, { name: ALL[holder]?.name, version }, items(keys), 7);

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
    [9, 'ab', [], 'ab', `hub has ${byAddress(9)}, which is dead <0,9>`],
    [2, 'ab', [0], 'ab', 'hub does not have ana, which is registered with it <0,1>'],
    [1, 'ab', [], 'ab', 'hub has ana, which is not registered with it <0,1>'],
    [1, 'a', [0], 'ab', 'hub has a wrong list of the resources of ana <0,1>'],
    [1, 'ac', [0], 'ab', 'hub has a wrong list of the resources of ana <0,1>'],
  ])('that has holder %d with %s is checked against ana at %j with %s', (holder, keys, homes, has, text) => {
    const hub = registered(EMPTY_REGISTRY, holder, keys);
    const found = createIndexCheck({
      listRegistries: () => [[0, hub]],
      asRegistry: (state) => (state === ALL[0].state ? hub : null),
      asHolder: (state) => (state === ALL[1].state ? has : null),
      listHomes: () => homes,
      takeInventory: (own) => ({ resources: [...own], listItems: () => items(own) }),
      holderChanged: () => true,
    })(world);
    expect(found && `${found.message} <${found.processes}>`).toBe(text);
  });
});

test.each([
  ['a', 'a'],
  ['a b c d e', 'a, b, c, d, e'],
  ['a b c d e f', 'a, b, c, d, e and 1 more'],
  ['a b c d e f g', 'a, b, c, d, e and 2 more'],
])('a list of %s', (names, text) => {
  expect(formatNames(names.split(' '))).toBe(text);
});

test('answers count by their verdict, and the first of each keeps its reason', () => {
  const answers = [
    { verdict: 'correct', why: '1' },
    { verdict: 'wrong', why: '2' },
    { verdict: 'false negative', why: '3' },
    { verdict: 'wrong', why: '4' },
  ];
  const judged = answers.reduce(countSearchResult, { wrong: NO_INCIDENTS, falseNegatives: NO_INCIDENTS });
  expect(judged).toEqual({ wrong: { count: 2, first: '2' }, falseNegatives: { count: 1, first: '3' } });
});

describe('texts', () => {
  test.each([
    [49_999, 'just before'],
    [50_000, '100ms earlier'],
    [1_240_000, '1.2s earlier'],
  ])('%dµs ago is %s', (agoUs, text) => {
    expect(beforeText(5_000_000 - agoUs, 5_000_000)).toBe(text);
  });

  test('by kind name processes by their address, unless they get names', () => {
    const text = byKind<{ kind: 'a' } | { kind: 'b'; to: number }>({ a: 'plain', b: ({ to }, nameOf) => nameOf(to) });
    expect([text({ kind: 'a' }), text({ kind: 'b', to: 3 }), text({ kind: 'b', to: 3 }, () => 'ana')]).toEqual([
      'plain',
      byAddress(3),
      'ana',
    ]);
  });
});
