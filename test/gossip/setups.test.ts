/** What follows from the settings of gossip: time limits, neighbours, partners, newcomers and drawn arguments. */
import { describe, expect, test } from 'vitest';
import { retain, without } from '../../protocols/gossip/by-origin.ts';
import { gossip } from '../../protocols/gossip/index.ts';
import {
  append,
  at,
  EMPTY_SEQUENCE,
  last,
  replace,
  type Sequence,
  toArray,
} from '../../protocols/gossip/judge/sequence.ts';
import { isNewer, sameNames } from '../../protocols/gossip/metadata.ts';
import { drawOtherPeer, drawOtherPeers } from '../../protocols/gossip/partners.ts';
import { ceilLog2, spreadByCyclesUs, spreadByHopsUs } from '../../protocols/gossip/setup/bounds.ts';
import { buildTopology, chooseNeighbours, measureTopology } from '../../protocols/gossip/setup/topology.ts';
import { NO_PROCESS, type Random, SECOND } from '../../sim/index.ts';
import { FIRST } from '../support/protocols/news/harness.ts';
import { problemsIn } from '../support/protocols/problems.ts';
import { configOf, contextOf } from './setting.ts';
import { Village } from './village.ts';

/** Draws these numbers, and notes the ranges that were asked for. */
function drawing(...numbers: number[]): Random & { readonly ranges: number[] } {
  const ranges: number[] = [];
  return { ...FIRST, ranges, int: (count) => numbers[ranges.push(count) - 1] ?? 0 };
}

describe('the configuration', () => {
  const configured = (nodes: number | null, settings: object) =>
    gossip.configure(gossip.settings.parse(settings), gossip.variants.hardened.traits, {
      variant: 'hardened',
      nodes,
      participants: [],
    });

  test.each([
    [null, {}, [16, 16, 16]],
    [null, { listed: 5 }, [5, 5, 5]],
    [null, { listed: 30, publishers: 20 }, [16, 30, 20]],
    [1, { listed: 2, publishers: 9 }, [1, 2, 2]],
  ])('with %s nodes and %j has started, listed and publishing peers %j', (nodes, settings, counts) => {
    const { started, peers, publishers } = configured(nodes, settings);
    expect([started, peers, publishers]).toEqual(counts);
  });

  test('needs a peer at the start', () => {
    expect(() => configured(0, { listed: 4 })).toThrow(/^nodes: /);
  });

  test.each([
    ['push', 8],
    ['pull', 4],
    ['push-pull', 8],
    ['rumor', 2],
    ['described', 2],
  ])('%s takes %i times as long if half of all datagrams are lost', (strategy, factor) => {
    for (const topology of ['full', 'grid']) {
      const boundUs = (allowedLoss: number, slack = '0s') =>
        configured(9, { strategy, topology, allowedLoss, slack }).spreadBoundUs;
      expect(boundUs(0.5) / boundUs(0)).toBeCloseTo(factor, 5);
      expect(boundUs(0, '3s') - boundUs(0)).toBe(3 * SECOND);
    }
  });

  test('the time limits, by hand', () => {
    expect([0, 1, 2, 3, 4, 5].map(ceilLog2)).toEqual([0, 0, 1, 2, 2, 3]);
    const setting = { peers: 8, t2Us: 10_000, t3Us: 1, fanout: 1, loss: 0 };
    // ln 8 is 2.0796: 3 + 2.0796 + 2 × (2.0796 + 13.8156) cycles, and 2 × 5 + 8 × (4.1592 + 13.8156) successes.
    expect(spreadByCyclesUs(setting, 1)).toBeCloseTo(368_700, -1);
    expect(spreadByHopsUs(setting, { hops: 5, neighbours: 3 }, 10_000, 1)).toBeCloseTo(3 * 1_537_984, -1);
  });

  test('what a scenario cannot ask for', async () => {
    const scenarios = [
      'nodes: 2, config: { pushSum: { every: 1s } }, script: [{ at: 1s, step: { node: n1, do: share } }]',
      'nodes: 2, script: [{ at: 1s, step: { node: n1, do: look } }]',
      'nodes: 2, script: [{ at: 1s, join: { name: eva } }]',
      'nodes: 2, config: { listed: 3 }, script: [{ at: 1s, join: { name: eva } }]',
      'nodes: 2, config: { listed: 3 }, script: [{ at: 1s, join: { name: n1 } }]',
      'participants: { ana: { address: "a:1" }, ben: { address: "a:1" } }',
      'config: { files: 1, catalogue: 1 }, participants: { ana: { files: [a, b] }, ben: {} }',
      'config: { topology: imperfect 3D grid }',
    ];
    await expect(problemsIn(gossip, scenarios)).toMatchFileSnapshot('setups.txt');
  });
});

describe('a network', () => {
  test.each([
    ['line', 5, 4, 2],
    ['ring', 5, 4, 2],
    ['grid', 9, 4, 4],
    ['grid', 10, 6, 4],
    ['grid', 1, 0, 4],
    ['imperfect grid', 9, 4, 5],
    ['3D grid', 8, 3, 6],
    ['3D grid', 9, 6, 6],
    ['imperfect 3D grid', 27, 6, 7],
  ] as const)('%s of %i has at most %i hops and %i neighbours', (topology, peers, hops, neighbours) => {
    expect(measureTopology(topology, peers)).toEqual({ hops, neighbours });
  });

  test('of pairs has links in both directions, and twice the longest way from the first peer', () => {
    const pairs = [1, 3, 4, 5].map((other) => [other === 5 ? 4 : 2, other] as const);
    const topology = buildTopology(pairs, 6) as number[][];
    expect(topology).toEqual([[1], [0, 2, 3], [1], [1, 4], [3], []]);
    expect(measureTopology(topology, 6)).toEqual({ hops: 6, neighbours: 3 });
    expect([1, 9].map((address) => chooseNeighbours(address, 6, topology, FIRST))).toEqual([[0, 2, 3], []]);
  });

  test('has the neighbours of its shape', () => {
    expect([0, 4].map((address) => chooseNeighbours(address, 5, 'ring', FIRST))).toEqual([
      [4, 1],
      [3, 0],
    ]);
    expect(chooseNeighbours(0, 2, 'ring', FIRST)).toEqual([1]);
    expect(chooseNeighbours(4, 7, 'grid', FIRST)).toEqual([3, 5, 1]);
    expect(chooseNeighbours(13, 27, 'imperfect 3D grid', drawing(13, 12, 26))).toEqual([12, 14, 10, 16, 4, 22, 26]);
  });

  test('that is imperfect has one more neighbour only if there is one', () => {
    expect([3, 4].map((peers) => chooseNeighbours(0, peers, 'imperfect grid', drawing(3)))).toEqual([
      [1, 2],
      [1, 2, 3],
    ]);
  });
});

describe('partners', () => {
  const contextAt = (self: number, nodes: number, random: Random) => contextOf(configOf({ nodes }), self, 0, random);

  test.each([
    [2, NO_PROCESS, [0, 1, 3, 4]],
    [2, 2, [0, 1, 3, 4]],
    [2, 0, [1, 3, 4]],
    [0, 4, [1, 2, 3]],
    [2, 5, [0, 1, 3, 4]],
    [5, NO_PROCESS, [0, 1, 2, 3, 4]],
  ])('of peer %i among five, without %i, are %j', (self, except, partners) => {
    const random = drawing(...partners.keys());
    expect(partners.map(() => drawOtherPeer(contextAt(self, 5, random), except))).toEqual(partners);
    expect(new Set(random.ranges)).toEqual(new Set([partners.length]));
  });

  test('need no draw if only one is left', () => {
    const random = drawing();
    expect([drawOtherPeer(contextAt(0, 3, random), 1), random.ranges]).toEqual([2, []]);
  });

  test('are drawn one by one up to a quarter of the peers, and otherwise shuffled', () => {
    const drawn = (nodes: number) => {
      const random = drawing(1, 1, 4);
      return [drawOtherPeers(contextAt(0, nodes, random), 2), random.ranges];
    };
    expect(drawn(8)).toEqual([
      [2, 5],
      [7, 7, 7],
    ]);
    expect(drawn(7)).toEqual([
      [2, 3],
      [6, 5],
    ]);
  });
});

describe('a newcomer', () => {
  const { membership } = gossip;

  test('gets the next address, its number as its value, and files only if it publishes', () => {
    const join = (args: object, settings = {}) =>
      membership.join(new Village({ listed: 4, ...settings }).world, { ...args }, drawing(7, 7, 3));
    const boot = { publishes: true, files: ['file-3', 'file-7'], neighbours: null, value: 3 };
    expect(join({ files: 2 })).toEqual({ role: 'peer', name: 'n3', host: null, boot });
    expect(join({ files: 2, value: 9 }, { publishers: 3 })?.boot).toEqual({
      ...boot,
      publishes: false,
      files: [],
      value: 9,
    });
  });

  test('comes only while the configuration file has room, and dead peers are not scaled', () => {
    const { world } = new Village({ listed: 5 }).stop(0);
    const scaled = (size: number) => {
      const { join = [], leave } = membership.scale?.(world, 'peers', size, FIRST) ?? {};
      return [join.map(({ name }) => name), leave];
    };
    expect([1, 2, 3, 9].map(scaled)).toEqual([
      [[], [2]],
      [[], []],
      [['n3'], []],
      [['n3', 'n4'], []],
    ]);
    world.set('n1', { name: 'n3' });
    expect(scaled(3)[0]).toEqual(['n3-2']);
  });
});

test.each([
  ['addFile', {}, { file: 'file-1' }],
  ['removeFile', {}, { file: 'file-2' }],
  ['whoHas', {}, { file: 'file-2' }],
  ['filesOf', {}, { origin: 2, quorum: 1 }],
  ['filesOf', { peer: 'n1', quorum: 3 }, { origin: 1, quorum: 3 }],
  ['publish', {}, { quorum: 1 }],
  ['step', { do: 'tellOther', about: 'n1' }, { activity: 'tellOther', to: null, about: 1 }],
])('%s with %j becomes %j, if the last candidate is drawn', (kind, args, made) => {
  const { world, judged } = new Village({ catalogue: 3 }).patch(0, { folder: ['a', 'file-2'] });
  const draw = { world, judged, issuer: 0, random: FIRST, index: (count: number) => count - 1 };
  expect(gossip.operations[kind].make(args, draw)).toEqual({ kind, ...made });
});

test('an estimate needs push-sum', () => {
  const estimate = ({ world, judged }: Village) =>
    gossip.operations.estimate.make({}, { world, judged, issuer: 0, random: FIRST, index: () => 0 });
  expect(estimate(new Village({ pushSum: { every: '1s' } }))).toEqual({ kind: 'estimate' });
  expect(() => estimate(new Village())).toThrow('push-sum is off; set config.pushSum.every, such as 1s');
});

test('tables that have become empty share one array, and unchanged ones stay the same', () => {
  const one = [{ origin: 1 }];
  expect(without(one, 1)).toBe(retain(one, () => false));
  expect([without(one, 0), without(one, 2), retain(one, () => true)].map((table) => table === one)).toEqual([
    true,
    true,
    true,
  ]);
});

test('an incarnation ranks above the version, and names are the same only if all are', () => {
  const rank = (incarnation: number, version: number) => ({ incarnation, version });
  expect([rank(2, 0), rank(1, 6), rank(1, 5), rank(0, 9)].map((one) => isNewer(one, rank(1, 5)))).toEqual([
    ...[true, true, false, false],
  ]);
  expect([['a', 'b'], ['a'], ['a', 'c']].map((names) => sameNames(names, ['a', 'b']))).toEqual([true, false, false]);
});

test('a sequence gets another level after 32 and after 1,024 elements', () => {
  const all: Sequence<number>[] = [EMPTY_SEQUENCE];
  for (let i = 0; i < 1025; i++) all.push(append(all[i], i));
  expect([32, 33, 1024, 1025].map((length) => all[length].levels)).toEqual([0, 1, 1, 2]);
  expect(toArray(all[1025])).toEqual([...Array(1025).keys()]);
  expect([last(all[0]), last(all[33]), at(replace(all[1025], 40, -1), 40), at(all[1025], 40)]).toEqual([
    undefined,
    32,
    -1,
    40,
  ]);
});
