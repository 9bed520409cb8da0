import { describe, expect, test } from 'vitest';
import { superpeer } from '../../../../protocols/superpeer/index.ts';
import {
  deadlineUs,
  evictionBoundUs,
  firstNewcomer,
  groupCount,
  groupOf,
  joinedLater,
  lookupTimeoutUs,
  membersOf,
  rehomingBoundUs,
  searchAnswerTimeoutUs,
} from '../../../../protocols/superpeer/setup/config.ts';
import { buildEdges, neighboursIn } from '../../../../protocols/superpeer/setup/membership.ts';
import type { SuperpeerBoot } from '../../../../protocols/superpeer/types.ts';
import { MILLISECOND, MINUTE, planOf, SECOND, SetupError } from '../../../../sim/index.ts';
import { problemsIn } from '../../../support/protocols/problems.ts';
import { planFrom } from '../../../support/protocols/random-runs.ts';
import type { Parts } from '../../../support/protocols/runs.ts';
import { configOf, run } from '../../../support/protocols/superpeer/harness.ts';
import { PLAIN, worldOf } from './fixture.ts';

describe('the configuration', () => {
  test('without settings', () => {
    const { catalogue, drawable, traits: _, ...rest } = configOf('described');
    expect([catalogue.length, catalogue[0], catalogue[99], drawable]).toEqual([100, 'file-1', 'file-100', catalogue]);
    expect(rest).toMatchObject({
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

describe('refused settings', () => {
  test.each<[Parts, RegExp]>([
    [
      { settings: { superpeers: 3, redundancy: 2 } },
      /redundancy: 2 does not divide the number of superpeers, which is 3/,
    ],
    [{ settings: { catalogue: 3, numFiles: 4 } }, /more than the catalogue has/],
    [{ settings: { pingTimeout: '2s' } }, /pingTimeout must be less/],
    [{ settings: { superpeers: 4, topology: [[1, 9]] } }, /no link between superpeers 1 and 9/],
    [{ settings: { topology: [[2, 2]] } }, /no link between superpeers 2 and 2/],
    [{ traits: { rehome: true } }, /no trait "rehome"/],
  ])('%j', (parts, message) => {
    expect(() => planOf(superpeer, parts)).toThrow(SetupError);
    expect(() => planOf(superpeer, parts)).toThrow(message);
  });

  test.each([{ redundancy: 3 }, { forward: 'both' }, { ttl: 0 }, { topology: 'tree' }, { keepalive: '2s' }])(
    '%j by the schema',
    (settings) => {
      expect(superpeer.settings.safeParse(settings).success).toBe(false);
    },
  );
});

test('every setting has a description, every metric a definition', () => {
  const { shape } = superpeer.settings as unknown as { shape: Record<string, { readonly description?: string }> };
  for (const [key, schema] of Object.entries(shape)) expect([key, schema.description ?? '']).not.toEqual([key, '']);
  const result = run({ durationUs: SECOND });
  const { world } = result.simulation;
  const names = [...Object.keys(result.summary), ...Object.keys(superpeer.gauges?.(world, result.judged) ?? {})];
  for (const name of names) expect(Object.keys(superpeer.metrics)).toContain(name);
});

describe('groups', () => {
  test('of one are the superpeers themselves', () => {
    const config = configOf('described', { superpeers: 3 });
    expect([0, 1, 2].map((one) => groupOf(config, one))).toEqual([0, 1, 2]);
    expect([groupCount(config), membersOf(config, 2)]).toEqual([3, [2]]);
  });

  test('of two are neighbours in the list', () => {
    const config = configOf('described', { superpeers: 6, redundancy: 2 });
    expect([0, 1, 2, 3, 4, 5].map((one) => groupOf(config, one))).toEqual([0, 0, 1, 1, 2, 2]);
    expect([groupCount(config), membersOf(config, 1)]).toEqual([3, [2, 3]]);
  });
});

describe('time-outs', () => {
  test('add up if superpeers are asked one after the other', () => {
    const described = configOf('described', { superpeers: 4, searchTimeout: '1s' });
    expect(lookupTimeoutUs(described, 1)).toBe(SECOND);
    expect(lookupTimeoutUs(described, 2)).toBe(SECOND + 3 * SECOND);
    expect(searchAnswerTimeoutUs(described)).toBe(3 * SECOND + SECOND);
    const parallel = configOf('described', { superpeers: 4, searchTimeout: '1s', forward: 'parallel' });
    expect(lookupTimeoutUs(parallel, 3)).toBe(3 * SECOND);
    expect(lookupTimeoutUs(configOf('described', { superpeers: 50, ttl: 60 }), 60)).toBe(10 * MINUTE);
  });

  test('each hop has a shorter deadline', () => {
    const config = configOf('hardened', { ttl: 4, searchDeadline: '2s' });
    expect([4, 3, 2, 1].map((ttl) => deadlineUs(config, ttl))).toEqual([2_000_000, 1_500_000, 1_000_000, 500_000]);
    expect(lookupTimeoutUs(config, 2)).toBe(SECOND);
    expect(searchAnswerTimeoutUs(config)).toBe(3 * SECOND);
  });

  test('limits: how long an old registration may last, and how long a peer may be without one', () => {
    const config = configOf('hardened', { strikes: 2, peerPingEvery: '2s', pingTimeout: '1s', requestTimeout: '1s' });
    expect(evictionBoundUs(config)).toBe(6 * SECOND);
    // Notice 5 s, wait 6 s out for each of three groups that may be dead, the balancer's 2 s, six tries of 1.5 s.
    expect(rehomingBoundUs(config)).toBe(34 * SECOND);
    expect(rehomingBoundUs(configOf('described', { requestTimeout: '1s' }))).toBe(16 * SECOND);
  });
});

// What superpeer says about settings that it cannot take, next to those that it just takes. `-u` writes the new text.

const SCENARIOS = [
  'config: { superpeers: 2 }, participants: { one: { role: superpeer } }',
  'config: { balancer: false }, participants: { one: { role: balancer }, two: { role: superpeer } }',
  'config: { superpeers: 4, redundancy: 2 }',
  'config: { superpeers: 3, redundancy: 2 }',
  'config: { numFiles: 3, catalogue: 3 }',
  'config: { numFiles: 4, catalogue: 3 }',
  'config: { pingTimeout: 1999ms, peerPingEvery: 2s }',
  'config: { pingTimeout: 2s, peerPingEvery: 2s, keepAliveEvery: 3s }',
  'config: { pingTimeout: 2s, peerPingEvery: 3s, keepAliveEvery: 2s }',
  'config: { superpeers: 1001 }',
  'config: { superpeers: 2, topology: [[1, 2]] }',
  'config: { superpeers: 2, topology: [[1, 3]] }',
  'config: { superpeers: 2, topology: [[2, 2]] }',
  'script: [{ at: 1s, addResource: { node: superpeer-1 } }]',
  'script: [{ at: 1s, scale: { peers: 2 } }]',
  'script: [{ at: 1s, scale: { users: 2 } }]',
];

test('invalid settings are refused with a reason, and those at the limit are accepted', async () => {
  await expect(problemsIn(superpeer, SCENARIOS)).toMatchFileSnapshot('testdata/mistakes.txt');
});
