// Networks of a given shape, against what a search through the network finds.

import { describe, expect, test } from 'vitest';
import {
  buildTopology,
  chooseNeighbours,
  measureTopology,
  TOPOLOGIES,
} from '../../../../protocols/gossip/setup/topology.ts';
import { Stream } from '../../../../sim/random/stream.ts';
import { isLong } from '../../../support/long.ts';
import { fc, test as property } from '../../../support/property.ts';
import { FIRST } from '../../../support/protocols/first.ts';
import { drawing } from '../context.ts';

const shape = fc.constantFrom(...TOPOLOGIES.filter((topology) => topology !== 'full'));

/** What each peer knows. */
function networkOf(topology: (typeof TOPOLOGIES)[number], peers: number, seed = 1): readonly (readonly number[])[] {
  const random = new Stream(seed);
  return Array.from({ length: peers }, (_, address) => chooseNeighbours(address, peers, topology, random) ?? []);
}

/** How many hops it takes from this peer to all others; infinite if one is out of reach. */
function hopsFrom(start: number, network: readonly (readonly number[])[]): number {
  const reached = new Set([start]);
  let [edge, hops] = [[start], 0];
  while (reached.size < network.length) {
    edge = [...new Set(edge.flatMap((address) => network[address]))].filter((address) => !reached.has(address));
    if (edge.length === 0) return Number.POSITIVE_INFINITY;
    for (const address of edge) reached.add(address);
    hops++;
  }
  return hops;
}

property.prop([shape, fc.integer({ min: 2, max: 70 }), fc.nat()], { numRuns: isLong ? 100 : 20 })(
  'any peer reaches all others, within the hops and with the neighbours that the bound assumes',
  (topology, peers, seed) => {
    const network = networkOf(topology, peers, seed);
    const { hops, neighbours } = measureTopology(topology, peers);
    expect(hopsFrom(seed % peers, network)).toBeLessThanOrEqual(hops);
    for (const [address, near] of network.entries()) {
      expect(near.length).toBeLessThanOrEqual(neighbours);
      expect(new Set(near).size).toBe(near.length);
      expect(near).not.toContain(address);
      if (!topology.startsWith('imperfect')) for (const other of near) expect(network[other]).toContain(address);
    }
  },
);

test('nine peers form a square, and eight a cube', () => {
  expect(networkOf('grid', 9)[4]).toEqual([3, 5, 1, 7]);
  expect(networkOf('grid', 9)[0]).toEqual([1, 3]);
  expect(networkOf('3D grid', 8)[0]).toEqual([1, 2, 4]);
  expect(networkOf('imperfect grid', 9)[4]).toHaveLength(5);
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

test('a star of 150,000 peers is measured', () => {
  const leaves = Array.from({ length: 149_999 }, (_, leaf) => leaf + 1);
  expect(measureTopology([leaves, ...leaves.map(() => [0])], 150_000)).toEqual({ hops: 2, neighbours: 149_999 });
});
