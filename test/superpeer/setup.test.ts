// From settings and participants to the configuration, the first processes, those that join later, and their questions.

import { describe, expect, test } from 'vitest';
import { superpeer } from '../../protocols/superpeer/index.ts';
import {
  deadlineUs,
  firstNewcomer,
  joinedLater,
  lookupTimeoutUs,
  rehomingBoundUs,
  searchAnswerTimeoutUs,
} from '../../protocols/superpeer/setup/config.ts';
import { buildEdges, neighboursIn } from '../../protocols/superpeer/setup/membership.ts';
import { describe as texts } from '../../protocols/superpeer/show/describe.ts';
import type { PeerBoot, SuperpeerBoot } from '../../protocols/superpeer/types.ts';
import { MILLISECOND, MINUTE, type Random, SECOND } from '../../sim/index.ts';
import { problemsIn } from '../support/protocols/problems.ts';
import { momentOf, planFrom } from '../support/protocols/random-runs.ts';
import { configOf } from '../support/protocols/superpeer/harness.ts';

/** Draws the first of numbers and the last of a list, and shuffles nothing. */
const PLAIN = {
  int: () => 0,
  pick: (all: readonly unknown[]) => all.at(-1),
  shuffle: (all: readonly unknown[]) => all,
} as unknown as Random;

const worldOf = (scenario: string, us = 0) => momentOf(superpeer, `duration: 5s, ${scenario}`, us).world;

describe('the configuration', () => {
  test('without settings', () => {
    const { catalogue, drawable, traits: _, ...rest } = configOf('described');
    expect([catalogue.length, catalogue[0], catalogue[99], drawable]).toEqual([100, 'file-1', 'file-100', catalogue]);
    expect(rest).toEqual({
      superpeers: 4,
      balancer: 4,
      leastLoaded: false,
      redundancy: 1,
      peers: 24,
      numFiles: 5,
      shape: 'mesh',
      degree: 4,
      ttl: 1,
      uploadsOwnOnly: false,
      parallel: false,
      pingEveryUs: SECOND,
      pingTimeoutUs: SECOND,
      keepAliveEveryUs: 2 * SECOND,
      peerPingEveryUs: 2 * SECOND,
      strikes: 2,
      searchTimeoutUs: SECOND,
      searchDeadlineUs: 2 * SECOND,
      requestTimeoutUs: SECOND,
      retryEveryUs: 500 * MILLISECOND,
      transferTimeUs: 200 * MILLISECOND,
      transferTimeoutUs: 10 * SECOND,
      fileBytes: 1_000_000,
    });
  });

  test('peers draw only from the catalogue, but clients search for all names', () => {
    const scenario =
      'duration: 1s, config: { catalogue: [a, b, a], wanted: [d, b] }, participants: { ana: { files: [c, a] } }';
    const { catalogue, drawable, numFiles } = planFrom(superpeer, scenario).config;
    expect([catalogue, drawable, numFiles]).toEqual([['a', 'b', 'c', 'd'], ['a', 'b'], 2]);
  });

  test('a list of links counts from 1, and may ask for more superpeers', () => {
    const [few, more] = [3, 6].map((last) => configOf('described', { topology: [[last, 2]] }));
    expect([few.superpeers, few.shape, more.superpeers, more.shape]).toEqual([4, [[2, 1]], 6, [[5, 1]]]);
  });

  test('a mesh may have a thousand superpeers, and other shapes more', () => {
    expect(configOf('described', { superpeers: 1_000 }).superpeers).toBe(1_000);
    expect(configOf('described', { superpeers: 1_001, topology: 'ring' }).superpeers).toBe(1_001);
  });

  test('the setting `forward` comes before the variant', () => {
    expect(configOf('hardened', { forward: 'sequential' }).parallel).toBe(false);
    expect(configOf('described', { forward: 'parallel' }).parallel).toBe(true);
  });

  test.each([
    [true, 29],
    [false, 28],
  ])('with balancer: %s, the first newcomer is %i', (balancer, first) => {
    const config = configOf('described', { balancer });
    expect([firstNewcomer(config), joinedLater(config, first - 1), joinedLater(config, first)]).toEqual([
      first,
      false,
      true,
    ]);
  });
});

describe('time limits', () => {
  test.each([
    // In turn, each hop waits for three others: 1, 1 + 3 · 1, 1 + 3 · 4.
    ['described', { ttl: 3 }, [1, 4, 13], 3 * 13 + 1],
    ['described', { ttl: 3, superpeers: 1 }, [1, 2, 3], 3 + 1],
    ['described', { ttl: 3, forward: 'parallel', redundancy: 2 }, [1, 3, 7], 2 * 7 + 1],
    ['described', { ttl: 3, superpeers: 101 }, [1, 101, 600], 600 + 1],
    ['hardened', { ttl: 3, searchDeadline: '1500ms' }, [0.5, 1, 1.5], 1.5 + 1],
    ['hardened', { ttl: 3, searchDeadline: '30s' }, [1, 2, 3], 30 + 1],
  ] as const)('%s with %j: lookups wait for %j seconds, and a peer for %d', (variant, settings, lookups, answer) => {
    const config = configOf(variant, settings);
    expect([1, 2, 3].map((ttl) => lookupTimeoutUs(config, ttl) / SECOND)).toEqual(lookups);
    expect(searchAnswerTimeoutUs(config) / SECOND).toBe(answer);
  });

  test('a deadline is at least a microsecond, and a time-out at most ten minutes', () => {
    expect(deadlineUs(configOf('hardened', { ttl: 4, searchDeadline: '2us' }), 1)).toBe(1);
    expect(lookupTimeoutUs(configOf('described', { ttl: 64 }), 64)).toBe(10 * MINUTE);
  });

  test.each([
    // It notices after 3 · 5 + 2, the balancer after 3 + 0.7; a wait takes 3 · 4 + 0.7 + 2, and a try 2 + 0.5.
    ['hardened', 4, 17 + 3 * 14.7 + 3.7 + 6 * 2.5],
    ['hardened', 1, 17 + 14.7 + 3.7 + 3 * 2.5],
    ['described', 4, 17 + 3.7 + 6 * 2.5],
  ] as const)('%s with %i superpeers: how long a peer may be without one', (variant, superpeers, seconds) => {
    const times = {
      keepAliveEvery: '5s',
      peerPingEvery: '4s',
      pingEvery: '3s',
      requestTimeout: '2s',
      pingTimeout: '700ms',
    };
    expect(rehomingBoundUs(configOf(variant, { ...times, strikes: 3, superpeers }))).toBe(Math.round(seconds * SECOND));
  });
});

describe('topologies', () => {
  test.each([
    ['mesh', 4, '0-1 0-2 0-3 1-2 1-3 2-3'],
    ['ring', 1, ''],
    ['ring', 2, '0-1'],
    ['ring', 3, '0-1 1-2 0-2'],
    ['line', 4, '0-1 1-2 2-3'],
    ['star', 4, '0-1 0-2 0-3'],
  ] as const)('a %s of %i', (shape, size, edges) => {
    expect(
      buildEdges(shape, size, 4, PLAIN)
        .map((edge) => edge.join('-'))
        .join(' '),
    ).toBe(edges);
  });

  test.each([
    [1, '0-1 0-2 0-3 0-4'],
    [2.2, '0-1 0-2 0-3 0-4 1-2 1-3'],
    [9, '0-1 0-2 0-3 0-4 1-2 1-3 1-4 2-3 2-4 3-4'],
  ])('a random one with the degree %d is a tree, and has further edges once', (degree, edges) => {
    expect(
      buildEdges('random', 5, degree, PLAIN)
        .map((edge) => edge.join('-'))
        .join(' '),
    ).toBe(edges);
  });

  test('neighbours are in ascending order', () => {
    expect(
      neighboursIn(
        [
          [1, 3],
          [0, 1],
          [1, 2],
        ],
        5,
      ),
    ).toEqual([[1], [0, 2, 3], [1], [1], []]);
  });

  test('a superpeer knows its partner, and the partners of its neighbours', () => {
    const world = worldOf('nodes: 1, config: { superpeers: 6, redundancy: 2, topology: [[5, 1], [5, 4]] }');
    const known = [0, 1, 3, 4].map((address) => (world.process(address).boot as SuperpeerBoot).neighbours);
    expect(known).toEqual([[1, 4, 5], [0], [2, 4, 5], [0, 1, 2, 3, 5]]);
  });
});

test('peers begin their lists with the groups in turn, unless they are told one', () => {
  const world = worldOf(`config: { redundancy: 2, balancer: false, numFiles: 0 },
    participants: { a: {}, b: {}, c: { files: [x, x] }, d: { via: superpeer-2 }, e: { via: superpeer-3 } }`);
  const boots = [4, 5, 6, 7, 8].map((address) => world.process(address).boot as PeerBoot);
  expect(boots.map(({ group, knowsGroup, resources }) => [group, knowsGroup, resources])).toEqual([
    [0, false, []],
    [1, false, []],
    [0, false, ['x']],
    [0, true, []],
    [1, true, []],
  ]);
});

test('mistakes in participants and newcomers are told at their place', async () => {
  const scenarios = [
    'config: { superpeers: 2, topology: [[3, 1]] }',
    'config: { superpeers: 2, topology: [[2, 1]] }',
    'config: { catalogue: 2 }, participants: { ana: { files: 2 } }',
    'config: { catalogue: 2 }, participants: { ana: { files: 3 } }',
    'participants: { one: { role: balancer }, two: { role: balancer } }',
    'participants: { superpeer-4: {} }',
    'participants: { superpeer-5: {} }',
    'participants: { balancer: {} }',
    'config: { balancer: false }, participants: { balancer: {} }',
    'participants: { peer-24: { role: superpeer } }',
    'participants: { ana: { via: hub } }',
    'participants: { ana: { address: "lab:1" }, eva: { address: "lab:1" } }',
    'script: [{ at: 1s, join: { role: superpeer, files: 1 } }]',
    'script: [{ at: 1s, join: { role: superpeer, via: superpeer-1 } }]',
    'config: { topology: ring }, script: [{ at: 1s, join: { role: superpeer } }]',
    'config: { redundancy: 2 }, script: [{ at: 1s, join: { role: superpeer } }]',
    'script: [{ at: 1s, join: { name: peer-1 } }]',
    'script: [{ at: 1s, join: { via: peer-1 } }]',
    'script: [{ at: 1s, scale: { peer: 2 } }]',
  ];
  await expect(problemsIn(superpeer, scenarios)).toMatchFileSnapshot('setup-mistakes.txt');
});

describe('processes that join later', () => {
  const { membership } = superpeer;
  const worldAt = (us: number) =>
    worldOf(
      `config: { superpeers: 2, catalogue: [a] }, participants: { ana: {}, peer-8: {}, eva: {} },
      script: [{ at: 1s, crash: ana }, { at: 1s, join: { role: superpeer, name: west } }]`,
      us,
    );

  test('a peer has the first free number from its address on, and may choose a superpeer that has joined', () => {
    const boot = { role: 'peer', name: 'peer-7', resources: ['a'], group: 1, knowsGroup: false };
    const world = worldAt(SECOND);
    expect(membership.join(world, {}, PLAIN)).toEqual({ role: 'peer', name: 'peer-7', host: null, boot });
    expect(membership.join(world, { via: 'west', address: 'lab:1' }, PLAIN)).toEqual({
      role: 'peer',
      name: 'peer-7',
      host: 'lab',
      boot: { ...boot, group: 6, knowsGroup: true },
    });
  });

  test('a superpeer knows all others', () => {
    expect(membership.join(worldAt(SECOND), { role: 'superpeer', address: 'lab:1' }, PLAIN)).toEqual({
      role: 'superpeer',
      name: 'superpeer-7',
      host: 'lab',
      boot: { role: 'superpeer', name: 'superpeer-7', neighbours: [0, 1, 6] },
    });
  });

  test.each([
    [5, ['peer-7 of group 1', 'peer-9 of group 0', 'peer-10 of group 1'], []],
    [2, [], []],
    [1, [], [5]],
  ])('to scale two live peers to %i, %j join and %j leave', (size, joining, leaving) => {
    const { join, leave } = membership.scale!(worldAt(SECOND), 'peers', size, PLAIN);
    expect([join.map(({ name, boot }) => `${name} of group ${(boot as PeerBoot).group}`), leave]).toEqual([
      joining,
      leaving,
    ]);
  });

  test('a peer is outside until it is registered', () => {
    const outside = (us: number) => [0, 4].map((address) => membership.isOutside?.(worldAt(us).process(address)));
    expect([outside(0), outside(SECOND)]).toEqual([
      [false, true],
      [false, false],
    ]);
  });
});

describe('questions', () => {
  const [SOME, ALL, NONE] = [2, 3, 4];

  /** The workload draws the files in the order of the catalogue. */
  function made(issuer: number, name: string, args: Record<string, unknown> = {}, uploads = 'any') {
    const scenario = `duration: 1s, config: { superpeers: 1, catalogue: [a, b, c], uploads: ${uploads} },
      participants: { some: { files: [a, b] }, full: { files: 3 }, none: { files: [] } }`;
    const { world, judged } = momentOf(superpeer, scenario, 0);
    let drawn = 0;
    return superpeer.operations[name].make(args, { world, judged, issuer, random: PLAIN, index: (n) => drawn++ % n });
  }

  test.each([
    ['search', {}, { name: 'a' }],
    ['download', { resource: 'x' }, { name: 'x' }],
    ['upload', {}, { name: 'a' }],
    ['addResource', {}, { name: 'c' }],
    ['addResource', { resource: 'x' }, { name: 'x' }],
    ['removeResource', {}, { name: 'b' }],
    ['removeResource', { resource: 'x' }, { name: 'x' }],
    ['changeResource', {}, { from: 'b', to: 'c' }],
    ['changeResource', { resource: 'x', into: 'y' }, { from: 'x', to: 'y' }],
  ])('%s with %j at a peer that has a and b', (kind, args, fields) => {
    expect(made(SOME, kind, args)).toEqual({ kind, ...fields });
  });

  test('with `uploads: own` an upload draws from the files of the peer', () => {
    expect([
      made(SOME, 'upload', {}, 'own'),
      made(SOME, 'upload', { resource: 'x' }, 'own'),
      made(NONE, 'upload', {}, 'own'),
    ]).toEqual([{ kind: 'upload', name: 'b' }, { kind: 'upload', name: 'x' }, null]);
  });

  test('a change is skipped if there is nothing to draw', () => {
    const skipped = [
      made(ALL, 'addResource'),
      made(ALL, 'changeResource'),
      made(NONE, 'removeResource'),
      made(NONE, 'changeResource'),
    ];
    expect(skipped).toEqual([null, null, null, null]);
  });

  test('a superpeer has no files to draw from', () => {
    expect(() => made(0, 'removeResource')).toThrow('only a peer has resources');
  });

  test('the table of superpeers is in the order of their addresses', () => {
    const asked = { operation: { kind: 'listSuperpeers' }, config: configOf('described'), nameOf: String } as const;
    const rows = [
      ['0', 'alive'],
      ['1', 'does not answer'],
      ['10', 'alive'],
    ];
    expect(texts.answer?.({ kind: 'superpeers', active: [0, 10], silent: [1] }, asked)).toEqual({
      text: '',
      table: { columns: ['superpeer', 'state'], rows },
    });
  });
});
