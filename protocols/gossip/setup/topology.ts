/**
 * Networks of a given shape, in which a peer knows only its neighbours. The line and the grids are
 * one construction with 1, 2 or 3 dimensions: peers fill them in order of address, so the last row
 * may be incomplete. An imperfect grid has the same neighbours, and each peer knows one more random
 * peer, which need not know it. After a join, the shape is that of the larger number of peers.
 */
import { type Address, largestIn, type Random, SetupError } from '../../../sim/protocol.ts';
import { maximum } from '../../common/numbers.ts';

export const TOPOLOGIES = ['full', 'line', 'ring', 'grid', '3D grid', 'imperfect grid', 'imperfect 3D grid'] as const;

type Shape = (typeof TOPOLOGIES)[number];

/** A shape, or the neighbours of each peer. */
export type Topology = Shape | readonly (readonly Address[])[];

/**
 * @param chosen a shape, or pairs of numbers from 1.
 * @param mayGrow whether a number may be that of a peer that joins later.
 * @throws SetupError for a number without a peer.
 */
export function buildTopology(
  chosen: Shape | readonly (readonly [number, number])[],
  peers: number,
  mayGrow = false,
): Topology {
  if (typeof chosen === 'string') return chosen;
  const largest = largestIn(chosen);
  if (largest > peers && !mayGrow)
    throw new SetupError(`topology: it has a node ${largest}, but there are only ${peers} peers`);
  const neighbours = Array.from({ length: Math.max(peers, largest) }, (): Address[] => []);
  for (const [a, b] of chosen) {
    neighbours[a - 1].push(b - 1);
    neighbours[b - 1].push(a - 1);
  }
  return neighbours;
}

const DIMENSIONS = {
  line: 1,
  ring: 1,
  grid: 2,
  '3D grid': 3,
  'imperfect grid': 2,
  'imperfect 3D grid': 3,
} as const satisfies Readonly<Record<Exclude<Shape, 'full'>, number>>;

/** The peers that this one may contact; null for all. Only imperfect grids draw a random number. */
export function chooseNeighbours(
  address: Address,
  peers: number,
  topology: Topology,
  random: Random,
): readonly Address[] | null {
  if (topology === 'full') return null;
  const near = listRegular(address, peers, topology);
  const isImperfect = typeof topology === 'string' && topology.startsWith('imperfect');
  return isImperfect ? addRandomNeighbour(near, address, peers, random) : near;
}

/** A peer's neighbours after the network has grown from `before` to `after` peers. It keeps its random one. */
export function relink(
  neighbours: readonly Address[] | null,
  address: Address,
  before: number,
  after: number,
  topology: Topology,
): readonly Address[] | null {
  if (neighbours === null || topology === 'full') return null;
  const former = listRegular(address, before, topology);
  return [
    ...new Set([...listRegular(address, after, topology), ...neighbours.filter((each) => !former.includes(each))]),
  ];
}

/** The neighbours that no random draw decides. */
function listRegular(address: Address, peers: number, topology: Exclude<Topology, 'full'>): readonly Address[] {
  if (typeof topology !== 'string') return (topology[address] ?? []).filter((each) => each < peers);
  if (topology !== 'ring') return inGrid(address, peers, DIMENSIONS[topology]);
  return [...new Set([(address + peers - 1) % peers, (address + 1) % peers])].filter((each) => each !== address);
}

function inGrid(address: Address, peers: number, dimensions: number): readonly Address[] {
  const side = gridSide(peers, dimensions);
  const near: Address[] = [];
  // One step in a row, in a column, and in the third dimension.
  for (let step = 1, left = dimensions; left > 0; step *= side, left--) {
    const coordinate = Math.floor(address / step) % side;
    if (coordinate > 0) near.push(address - step);
    if (coordinate < side - 1 && address + step < peers) near.push(address + step);
  }
  return near;
}

/** The side of the smallest grid that has room for all. */
function gridSide(peers: number, dimensions: number): number {
  if (dimensions === 1) return peers;
  const room = (side: number) => (dimensions === 2 ? side * side : side * side * side);
  let side = 1;
  while (room(side) < peers) side++;
  return side;
}

function addRandomNeighbour(
  near: readonly Address[],
  address: Address,
  peers: number,
  random: Random,
): readonly Address[] {
  if (near.length + 1 >= peers) return near;
  for (;;) {
    const drawn = random.int(peers);
    if (drawn !== address && !near.includes(drawn)) return [...near, drawn];
  }
}

/** An upper bound of the network's diameter, and the largest number of neighbours. */
export function measureTopology(
  topology: Exclude<Topology, 'full'>,
  peers: number,
): { readonly hops: number; readonly neighbours: number } {
  if (typeof topology !== 'string') {
    // No shortest path is longer than twice the longest one from any peer.
    return { hops: 2 * maximum(listDistances(topology)), neighbours: maximum(topology.map((near) => near.length)) };
  }
  const dimensions = DIMENSIONS[topology];
  return {
    hops: dimensions * (gridSide(peers, dimensions) - 1),
    neighbours: 2 * dimensions + (topology.startsWith('imperfect') ? 1 : 0),
  };
}

/** @param peers those that are listed now. A peer that has yet to join links nobody. */
export function isConnected(topology: Topology, peers: number): boolean {
  if (typeof topology === 'string') return true;
  const present = Array.from({ length: peers }, (_, address) => listRegular(address, peers, topology));
  return listDistances(present).length === peers;
}

/** Hops from the first peer to each one that it reaches. */
function listDistances(neighbours: readonly (readonly Address[])[]): number[] {
  const hops = new Map<Address, number>([[0, 0]]);
  for (const [peer, distance] of hops) {
    for (const next of neighbours[peer]) if (!hops.has(next)) hops.set(next, distance + 1);
  }
  return [...hops.values()];
}
