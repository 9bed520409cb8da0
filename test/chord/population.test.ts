// Which peers a scenario begins with, which ones join, and what clients ask. `-u` writes the new text.
import { describe, expect, test } from 'vitest';
import { hashToFullIdentifier, hashToIdentifier } from '../../protocols/chord/identifiers.ts';
import { chord } from '../../protocols/chord/index.ts';
import { NONE } from '../../protocols/chord/state.ts';
import type { ChordTypes } from '../../protocols/chord/types.ts';
import { planOf, type Random } from '../../sim/index.ts';
import type { Participant, ProcessSpec } from '../../sim/protocol.ts';
import { Stream } from '../../sim/random/stream.ts';
import type { Parts } from '../support/protocols/runs.ts';
import { sections } from '../support/protocols/words.ts';
import { file, files, p, show } from './conversation.ts';
import { DOWN, type Moment, worldOf } from './given-world.ts';

const { membership, operations } = chord;

function specText(spec: ProcessSpec<ChordTypes> | null): string {
  if (spec === null) return 'no process';
  const { name, host, again, boot } = spec;
  return `${name}${host === null ? '' : ` on ${host}`}${again === undefined ? '' : ', again'}: ${show(boot)}`;
}

function populated({ settings, ...parts }: Parts, absent: readonly number[] = []) {
  const { config, nodes, participants, seed } = planOf(chord, { ...parts, settings: { idBits: 6, ...settings } });
  return membership.populate(config, { nodes, participants, seed, random: new Stream(1), absent: new Set(absent) });
}

function people(all: Readonly<Record<string, Readonly<Record<string, unknown>>>>): Participant[] {
  return Object.entries(all).map(([name, { host = null, ...settings }]) => ({
    name,
    entry: name,
    role: 'peer',
    host: host as string | null,
    settings,
  }));
}

test('the processes of the start', async () => {
  const cases: Readonly<Record<string, readonly [Parts, (readonly number[])?]>> = {
    'an ideal ring with files': [{ nodes: 3, settings: { files: { perPeer: 2 } } }],
    'files that are not shared yet': [{ nodes: 1, settings: { files: { perPeer: 2, shared: 'by upload' } } }],
    'a staggered start': [{ nodes: 4, settings: { start: 'staggered' } }],
    'a staggered start from principals': [
      { variant: 'correct', nodes: 4, settings: { start: 'staggered', successors: 2 } },
    ],
    'a manual start': [{ nodes: 2, settings: { start: 'manual' } }],
    'a peer that arrives later': [{ nodes: 2 }, [0]],
    'virtual nodes': [{ nodes: 2, settings: { virtualNodes: 2 } }],
    'identifiers, which have no virtual nodes': [{ settings: { ids: [9, 3], virtualNodes: 2 } }],
    'a full ring, where most hashes are taken': [{ nodes: 8, settings: { idBits: 3, start: 'manual' } }],
    participants: [
      {
        participants: people({
          ana: { address: 'one:80', files: ['a', 'b', 'a'] },
          ben: { id: 0, host: 'two', files: ['b'] },
          eva: { via: 'ben', files: 1 },
        }),
        settings: { start: 'manual' },
      },
    ],
    'two members that share a file': [{ participants: people({ ana: { files: ['a', 'b'] }, ben: { files: ['b'] } }) }],
    'a hash that is the identifier of a later participant': [
      { participants: people({ ana: { address: 'one:80' }, ben: { id: hashToIdentifier('one:80', 6) } }) },
    ],
    'participants with virtual nodes': [
      {
        participants: people({ ana: { address: 'one:80', files: ['a'] }, ben: { via: 'ana' } }),
        settings: { virtualNodes: 2 },
      },
    ],
    'given pointers': [
      {
        participants: people({
          ana: { id: 1, successors: ['ben'] },
          ben: { id: 2, successors: ['ana'], predecessor: 'ana' },
          eva: { id: 3 },
          tom: { id: 4, via: 'ana' },
        }),
      },
    ],
  };
  const text = Object.entries(cases).map(([title, [parts, absent]]) => [title, populated(parts, absent).map(specText)]);
  await expect(sections(Object.fromEntries(text))).toMatchFileSnapshot('population.txt');
});

test('there are 16 peers by default, and all know the same 8 of them', () => {
  const specs = populated({});
  expect(specs.map(({ boot }) => boot.bootstraps.length)).toEqual(new Array(16).fill(8));
});

test('members that keep all files, or none, share one list', () => {
  for (const placed of [[], [5]]) {
    const { state, boot } = worldOf([1, 2], { placed }).world.process(1);
    expect(state.store).toBe(placed.length === 0 ? NONE : boot.placed);
  }
});

describe('a newcomer', () => {
  const IDS = [1, 2, 4];
  const join = (args: Record<string, unknown>, moment: Moment = {}, random: Random = new Stream(1)) =>
    membership.join(worldOf(IDS, moment).world, args, random);
  const via = (...args: Parameters<typeof join>) => join(...args)?.boot.bootstraps.map(({ id }) => id);
  /** Draws these addresses, and then always 0; it picks the last item. */
  const drawing = (...draws: number[]) =>
    ({ int: () => draws.shift() ?? 0, pick: (all: readonly unknown[]) => all.at(-1) }) as unknown as Random;

  test('has the next free name, or the one that it is given', () => {
    const spec = (args: Record<string, unknown>, moment: Moment = {}) => specText(join({ via: 1, ...args }, moment));
    const boot = (id: number, directory = '') =>
      `{index 0, bootstraps [1], joinAfterUs 0, directory {${directory}}, me ${id}}`;
    const hash = (name: string) => hashToIdentifier(`${name}.seed-1`, 6);
    expect(spec({})).toBe(`n5: ${boot(hash('n5'))}`);
    expect(spec({}, { peers: { 1: { name: '1' }, 2: { name: 'n5' } } })).toBe(`n6: ${boot(hash('n6'))}`);
    expect(spec({}, { settings: { virtualNodes: 2 } })).toBe(`n2.1 on n2: ${boot(hash('n2.1'))}`);
    expect(spec({}, { settings: { ids: IDS } })).toBe(`${hash('n5')}: ${boot(hash('n5'))}`);
    expect(spec({ id: 63 })).toBe(`63: ${boot(63)}`);
    expect(spec({ id: 63, name: 'ana', files: ['a'] })).toBe(`ana: ${boot(63, 'shared [a]')}`);
    expect(spec({ address: 'one:80' })).toBe(`n5 on one: ${boot(hashToIdentifier('one:80', 6))}`);
    expect([spec({ id: 4 }), spec({ name: 2 })]).toEqual(['no process', 'no process']);
  });

  test('finds no place on a full ring, and must fit', () => {
    const ring = (last: number) => worldOf([last], { settings: { idBits: 3, ids: [last] } }).world;
    expect(membership.join(ring(6), {}, new Stream(1))?.name).toBe('7');
    expect(membership.join(ring(7), {}, new Stream(1))).toBe(null);
    expect(() => membership.join(ring(7), { id: 8 }, new Stream(1))).toThrow(
      'join: id 8 does not fit, idBits allows 0 to 7',
    );
  });

  test('comes back as itself, with its own files and address', () => {
    const moment = { peers: { 2: DOWN } };
    expect(specText(join({ name: 2, via: [4, 1] }, moment))).toBe(
      '2 on 2, again: {index 0, bootstraps [4 1], joinAfterUs 0, directory {}, me 2}',
    );
    for (const args of [{ files: 1 }, { address: 'one:80' }]) {
      expect(() => join({ name: 2, ...args }, moment)).toThrow(
        'join: 2 is no new peer, and comes back with its own files and address',
      );
    }
  });

  test('joins through the first place of a host that it names', () => {
    expect(via({ via: 'ana' }, { peers: { 2: { name: 'ana.0' } } })).toEqual([2]);
  });

  test('joins through three running members, drawn at random', () => {
    expect(via({}, {}, drawing(4, 3, 1, 2))).toEqual([4, 1, 2]);
    expect(via({}, { peers: { 1: { status: 'paused' }, 4: { phase: 'joining' } } }, drawing(1, 4))).toEqual([2, 2, 2]);
  });

  test('picks from all members after 32 draws in vain', () => {
    const firstAfter = (misses: number) => via({}, {}, drawing(...new Array(misses).fill(0), 1))?.[0];
    expect([firstAfter(31), firstAfter(32)]).toEqual([1, 4]);
  });

  test('without a member, joins through the peer that started first, if there is one', () => {
    const joining = (startedAtUs: number) => ({ phase: 'joining', startedAtUs }) as const;
    expect(via({}, { peers: { 1: joining(9), 2: joining(5), 4: joining(5) } })).toEqual([2]);
    expect(via({}, { peers: { 1: joining(1), 2: joining(5), 4: joining(5) } })).toEqual([1]);
    expect(via({}, { peers: { 1: DOWN, 2: DOWN, 4: DOWN } })).toEqual([]);
  });

  test('is written into a scenario by its identifier', () => {
    const { world } = worldOf(IDS, { peers: { 2: { name: 'ana' } } });
    const process = world.process(2);
    const { written } = membership;
    expect(written?.config([process, world.process(1)])).toEqual({ ids: [2, 1] });
    expect(written?.join({ ...process, boot: { ...process.boot, bootstraps: [p(4), p(1)] } })).toEqual({
      id: 2,
      via: [4, 1],
    });
    expect(written?.name(process)).toBe('2');
  });
});

test.each([
  ['waiting', false, false, false],
  ['joining', false, true, true],
  ['member', true, false, true],
  ['leaving', true, false, true],
] as const)(
  'a peer that is %s: on the ring %s, outside %s, has clients %s',
  (phase, isMember, isOutside, hasClients) => {
    const process = worldOf([1], { peers: { 1: { phase } } }).world.process(1);
    expect([membership.hasJoined?.(process), membership.isOutside?.(process)]).toEqual([isMember, isOutside]);
    const { lookup, stabilize } = operations;
    expect([lookup.issuable?.(process), stabilize.issuable?.(process), lookup.users?.(process)]).toEqual([
      isMember,
      isMember,
      hasClients,
    ]);
  },
);

describe('an operation is made', () => {
  const make = (name: string, args: Record<string, unknown>, moment: Moment = {}) =>
    operations[name].make(args, { ...worldOf([1, 2], moment), issuer: 1, random: new Stream(1), index: (n) => n - 1 });
  const key = (name: string) => hashToIdentifier(name, 6);
  const bytes = 1_000_000;
  const byUpload = (...keys: number[]): Moment => ({
    settings: { files: { shared: 'by upload' } },
    peers: { 1: { directory: { shared: [], downloaded: [], unshared: files(...keys) } } },
  });

  test.each<[string, Record<string, unknown>, Moment, object | null]>([
    ['lookup', {}, {}, { key: 63 }],
    ['lookup', { key: 0, name: 'a' }, {}, { key: 0 }],
    ['lookup', { key: hashToFullIdentifier('a') }, {}, { key: key('a') }],
    ['lookup', { name: 'a', items: 5 }, {}, { key: key('a'), name: 'a' }],
    ['lookup', { items: 5 }, {}, { key: key('item-4') }],
    ['upload', {}, {}, { file: { key: key('file-0'), name: 'file-0', bytes } }],
    ['upload', { file: 'a', size: 7, key: 3 }, {}, { file: { key: 3, name: 'a', bytes: 7 } }],
    ['upload', {}, byUpload(3, 4), { file: file(4) }],
    ['upload', {}, byUpload(3), { file: file(3) }],
    ['upload', {}, byUpload(), null],
    ['upload', { file: 'a' }, byUpload(3), { file: { key: key('a'), name: 'a', bytes } }],
    ['download', {}, {}, null],
    ['download', {}, { placed: [3] }, { key: 3, name: 'f3' }],
    ['download', { file: 'a' }, {}, { key: key('a'), name: 'a' }],
    ['rectify', { peer: 2 }, {}, { peer: p(2) }],
    ['fixFinger', { index: 2 }, {}, { index: 2 }],
    ['flush', {}, {}, {}],
  ])('%s from %j (%#)', (kind, args, moment, expected) => {
    expect(make(kind, args, moment)).toEqual(expected && { kind, ...expected });
  });
});
