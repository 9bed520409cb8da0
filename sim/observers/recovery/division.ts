/** Which processes the cuts of the network put on which side. */
import { indices } from '../../base/collections.ts';
import type { Address } from '../../contract/protocol-types.ts';
import type { Cut } from '../../faults/fault.ts';
import { findSet } from '../../scenario/names/address-set.ts';

export type Division =
  /** While the cuts last, they also place newcomers. A key has the place of a process in each cut. */
  | { readonly cuts: readonly Cut[]; readonly sideByKey: ReadonlyMap<string, number> }
  /** Afterwards, for the addresses below `size`. A cut lists all processes, which is too much to keep for each of many. */
  | { readonly size: number; readonly largest: number; readonly others: ReadonlyMap<Address, number> };

interface Process {
  readonly address: Address;
  readonly host: string;
}

/** −1 for no side. The receivers of a one-way cut still reach each other, so they are one side. */
function findPlace({ sides, oneWay }: Cut, address: Address): number {
  const index = findSet(sides, address);
  return oneWay ? Math.min(1, index) : index;
}

const keyOf = (cuts: readonly Cut[], address: Address) => cuts.map((cut) => findPlace(cut, address)).join();

/** The index of its side, or −1. */
export function findSideIn(division: Division, address: Address): number {
  if ('cuts' in division) return division.sideByKey.get(keyOf(division.cuts, address)) ?? -1;
  return address < division.size ? (division.others.get(address) ?? division.largest) : -1;
}

/** A process on no side of a cut is a bridge, so that cut divides nothing. A one-way cut counts only if it is alone. */
export function selectWholeCuts(cuts: readonly Cut[], processes: readonly Process[]): readonly Cut[] {
  const whole = cuts.filter((cut) => processes.every(({ address }) => findPlace(cut, address) >= 0));
  return whole.length === 1 ? whole : whole.filter(({ oneWay }) => !oneWay);
}

/** No cut passes through a host, so the parts that share one are a single side. */
export function divideNetwork(cuts: readonly Cut[], processes: readonly Process[]) {
  const keys = processes.map(({ address }) => keyOf(cuts, address));
  const parents = new Map<string, string>();
  const findRoot = (key: string): string => (parents.has(key) ? findRoot(parents.get(key) as string) : key);
  const keyByHost = new Map<string, string>();
  for (const [index, { host }] of processes.entries()) {
    const [root, other] = [keyByHost.get(host) ?? keys[index], keys[index]].map(findRoot);
    keyByHost.set(host, root);
    if (root !== other) parents.set(other, root);
  }
  const roots = [...new Set(keys.map(findRoot))].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  const sideByKey = new Map([...new Set(keys)].map((key) => [key, roots.indexOf(findRoot(key))]));
  const sides = roots.map((): Address[] => []);
  for (const [index, { address }] of processes.entries()) sides[sideByKey.get(keys[index]) as number].push(address);
  return { division: { cuts, sideByKey } satisfies Division, sides };
}

export function freezeDivision(division: Division, size: number): Division {
  const bySide = [...Map.groupBy(indices(size), (address) => findSideIn(division, address))];
  const [[largest], ...smaller] = bySide.sort(([, a], [, b]) => b.length - a.length);
  const others = new Map(smaller.flatMap(([side, members]) => members.map((address) => [address, side] as const)));
  return { size, largest, others };
}
