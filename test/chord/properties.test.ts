// Each property on a ring where it holds and on one where it does not, given as lists.
import { fc, test as random } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { between } from '../../protocols/chord/identifiers.ts';
import { chord } from '../../protocols/chord/index.ts';
import type { JudgeState } from '../../protocols/chord/judge/state.ts';
import { idealFingers } from '../../protocols/chord/setup/ideal.ts';
import {
  blankState,
  EMPTY_DIRECTORY,
  type Peer,
  type PeerState,
  type SharedFile,
} from '../../protocols/chord/state.ts';
import type { ChordTypes } from '../../protocols/chord/types.ts';
import { planOf, type World } from '../../sim/index.ts';

/** Identifier and list of each live member; all other identifiers are dead peers. */
type Lists = Readonly<Record<number, readonly number[]>>;

interface Extras {
  readonly predecessors?: Readonly<Record<number, number>>;
  readonly fingers?: Readonly<Record<number, readonly number[]>>;
  readonly stores?: Readonly<Record<number, readonly number[]>>;
  readonly successors?: number;
}

const peerOf = (id: number): Peer => ({ id, address: id });
const fileOf = (key: number): SharedFile => ({ key, name: `K${key}`, bytes: 1 });

function scene(
  lists: Lists,
  { predecessors = {}, fingers = {}, stores = {}, successors = 2 }: Extras,
  stored: readonly number[],
) {
  const ids = Object.keys(lists).map(Number);
  const members = ids.sort((a, b) => a - b).map(peerOf);
  const { config } = planOf(chord, { settings: { idBits: 6, successors, replicas: 2 } });
  const states = new Map<number, PeerState>();
  members.forEach((me, i) => {
    const directory = EMPTY_DIRECTORY;
    const boot = { me, members: null, index: 0, bootstraps: [], joinAfterUs: 0, directory, placed: [] };
    states.set(me.address, {
      ...blankState(boot),
      phase: 'member',
      successors: lists[me.id].map(peerOf),
      predecessor: peerOf(predecessors[me.id] ?? members[(i + members.length - 1) % members.length].id),
      fingers: fingers[me.id]?.map(peerOf) ?? idealFingers(members, me.id, 6, 64),
      store: (stores[me.id] ?? []).map(fileOf),
    });
  });
  const world = {
    config,
    size: 64,
    alive: (address: number) => states.has(address),
    process: (address: number) => ({
      name: String(address),
      state: states.get(address),
      boot: { me: peerOf(address) },
    }),
  } as unknown as World<ChordTypes>;
  const placed = stored.map(fileOf);
  const judged: JudgeState = {
    timeline: { members, changes: null },
    placed,
    added: null,
    addedCount: 0,
    byName: null,
    uploads: 0,
    falseDeaths: 0,
  };
  return { world, judged };
}

function look(property: string, lists: Lists, extras: Extras = {}, stored: readonly number[] = []): string | null {
  const { world, judged } = scene(lists, extras, stored);
  return chord.properties[property].check(world, judged)?.message ?? null;
}

const IDEAL: Lists = { 10: [20, 30], 20: [30, 40], 30: [40, 10], 40: [10, 20] };

describe.each([
  ['at least one ring', { 10: [15], 20: [25] }, 'no member reaches itself through best successors'],
  ['at most one ring', { 10: [20, 10], 20: [10], 30: [40], 40: [30] }, '2 separate rings, through 10, 30'],
  ['ordered ring', { 10: [30], 30: [20], 20: [10] }, '10 goes on to 30, past the ring member 20'],
  ['connected appendages', { 10: [20], 20: [10], 30: [35] }, '30: no way to a ring'],
  ['valid ring', { 10: [20], 20: [10], 30: [35] }, '30: no way to a ring'],
  ['no duplicates', { ...IDEAL, 10: [20, 20] }, '10: an identifier stands twice in its extended list'],
  ['ordered successor lists', { ...IDEAL, 10: [30, 20] }, '10: 20 is out of order in its list'],
  ['one live successor', { ...IDEAL, 10: [15, 17] }, '10: no entry of its list is a live member'],
  ['sufficient principals', { ...IDEAL, 10: [30, 40], 20: [40, 10] }, '3 principals are needed, there are 2: 10, 40'],
  ['inductive invariant', { ...IDEAL, 10: [30, 40], 20: [40, 10] }, '3 principals are needed, there are 2: 10, 40'],
  ['ideal pointers', { ...IDEAL, 10: [20, 40] }, '10: its successor list is [20, 40], it should be [20, 30]'],
  ['ideal ring', { ...IDEAL, 10: [20, 40] }, '10: its successor list is [20, 40], it should be [20, 30]'],
  ['ordered merges (informative)', { 10: [30], 30: [40], 40: [10], 5: [30] }, '5 merges at 30, but lies before 10'],
  ['ordered appendages (informative)', { 10: [40], 40: [10], 20: [50], 50: [40] }, '20 goes on to 50, past 40'],
])('%s', (property, broken, message) => {
  test('holds in an ideal ring', () => {
    expect(look(property, IDEAL)).toBe(null);
  });

  test('is violated, and names the peers', () => {
    expect(look(property, broken)).toBe(message);
  });

  test('names its source', () => {
    expect(chord.properties[property].source).toMatch(/^Zave, (CCR|TSE)/);
  });
});

const STATEMENTS = [
  'at least one ring',
  'at most one ring',
  'ordered ring',
  'connected appendages',
  'no duplicates',
  'ordered successor lists',
  'one live successor',
  'sufficient principals',
];

describe("Zave's statements: which are violated", () => {
  test.each<readonly [string, Lists, Readonly<Record<string, string>>]>([
    ['in an ideal ring', IDEAL, {}],
    ['while the ring has not noticed a newcomer', { ...IDEAL, 25: [30, 40] }, {}],
    ['while the ring has not noticed that 20 died', { 10: [20, 30], 30: [40, 10], 40: [10, 20] }, {}],
    [
      'when both successors of a member died',
      { 10: [20, 30], 40: [50, 10], 50: [10, 20] },
      {
        'at least one ring': 'no member reaches itself through best successors',
        'connected appendages': '10, 40, 50: no way to a ring',
        'one live successor': '10: no entry of its list is a live member',
      },
    ],
    [
      'when both successors of an appendage died',
      { ...IDEAL, 50: [55, 57] },
      {
        'connected appendages': '50: no way to a ring',
        'one live successor': '50: no entry of its list is a live member',
      },
    ],
    [
      'when the ring has fallen apart (CCR 2012, AtMostOneRing)',
      { 25: [25], 60: [60] },
      {
        'at most one ring': '2 separate rings, through 25, 60',
        'no duplicates': '25: an identifier stands twice in its extended list',
        'sufficient principals': '3 principals are needed, there are 0: none',
      },
    ],
    [
      'when the ring goes round twice (CCR 2012, OrderedRing)',
      { 0: [40], 18: [0], 40: [18] },
      {
        'ordered ring': '0 goes on to 40, past the ring member 18',
        'sufficient principals': '3 principals are needed, there are 0: none',
      },
    ],
  ])('%s', (_, lists, violated) => {
    const found = STATEMENTS.map((name) => [name, look(name, lists)]).filter(([, message]) => message !== null);
    expect(Object.fromEntries(found)).toEqual(violated);
  });

  const ids = fc.uniqueArray(fc.nat(63), { minLength: 3, maxLength: 6 });

  random.prop([ids])('a list is in order if of any three entries the second lies between the others', (extended) => {
    const triples = extended.flatMap((a, i) =>
      extended.slice(i + 1).flatMap((x, j) => extended.slice(i + j + 2).map((b) => between(a, x, b))),
    );
    const [me, ...successors] = extended;
    expect(look('ordered successor lists', { [me]: successors }) === null).toBe(
      triples.every((isBetween) => isBetween),
    );
  });
});

describe('gauges', () => {
  test('count stale successors, appendages, and where files are', () => {
    const stale: Lists = { ...IDEAL, 10: [15, 30], 20: [40, 10], 50: [10, 20] };
    const { world, judged } = scene(stale, { stores: { 20: [15, 16], 30: [15] } }, [15, 16, 45]);
    expect(chord.gauges?.(world, judged)).toMatchObject({
      members: 5,
      appendages: 2,
      'successor staleness': 3 / 5,
      'keys per peer': 3 / 5,
      'keys per peer p1': 0,
      'keys per peer p99': 2,
      'files held per peer': 3 / 5,
    });
  });

  test('count fingers beyond the successor, again when the members are others', () => {
    const { world, judged } = scene(IDEAL, { fingers: { 10: [20, 20, 20, 20, 40, 45] } }, []);
    const without20 = judged.timeline.members.filter(({ id }) => id !== 20);
    const read = (members: readonly Peer[]) => {
      const gauges = chord.gauges?.(world, { ...judged, timeline: { members, changes: null } });
      return [gauges?.['finger staleness'], gauges?.['dead fingers']];
    };
    expect(read(judged.timeline.members)).toEqual([2 / 6, 1 / 6]);
    expect(read(without20)).toEqual([2 / 4, 1 / 4]);
    expect(read(judged.timeline.members)).toEqual([2 / 6, 1 / 6]);
  });
});

describe('predecessors', () => {
  test('belong to the ideal', () => {
    expect(look('ideal pointers', IDEAL, { predecessors: { 30: 10 } })).toBe(
      '30: its predecessor is 10, it should be 20',
    );
  });
});

describe('files', () => {
  test('are lost when no peer has them', () => {
    expect(look('no stored key lost', IDEAL, { stores: { 40: [15] } }, [15])).toBe(null);
    expect(look('no stored key lost', IDEAL, { stores: { 40: [15] } }, [15, 16])).toBe(
      'no live member has K16 (key 16)',
    );
  });

  test('are in place on the successor and behind it', () => {
    expect(look('keys in place', IDEAL, { stores: { 20: [15], 30: [15] } }, [15])).toBe(null);
    expect(look('keys in place', IDEAL, { stores: { 20: [15], 40: [15] } }, [15])).toBe(
      '30 does not have K15 (key 15)',
    );
  });
});

test('a property is looked at again only when a step touched what it depends on', () => {
  const before = scene(IDEAL, {}, []).world.process(10).state;
  const steps: readonly (readonly [string, PeerState])[] = [
    ['list', { ...before, successors: [] }],
    ['fingers', { ...before, fingers: [] }],
    ['store', { ...before, store: [fileOf(1)] }],
    ['pending', { ...before, nextLookup: 1 }],
  ];
  const touched = (property: string) =>
    steps.filter(([, after]) => chord.properties[property].touchedBy?.(before, after)).map(([name]) => name);
  expect(touched('ordered ring')).toEqual(['list']);
  expect(touched('ideal ring')).toEqual(['list', 'fingers']);
  expect(touched('no stored key lost')).toEqual(['store']);
});
