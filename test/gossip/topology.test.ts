// Networks of a given shape, against what a search through the network finds.

import { fc, test as property } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { chooseNeighbours, measureTopology, TOPOLOGIES } from '../../protocols/gossip/setup/topology.ts';
import { Stream } from '../../sim/random/stream.ts';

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

property.prop([shape, fc.integer({ min: 2, max: 70 }), fc.nat()])(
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
