import type { Address } from '../../contract/protocol-types.ts';

/** A set of addresses, which may include all future processes. */
export interface AddressSet {
  readonly addresses: ReadonlySet<Address>;
  readonly newcomers: boolean;
  /** The number of processes when the set was made; higher addresses are newcomers. */
  readonly size: number;
  /** The process that a newcomer has replaced, if any. It is in the set if that one is. */
  readonly predecessorOf?: (address: Address) => Address | undefined;
  /** Decides about other newcomers, unless it returns undefined. */
  readonly admits?: (address: Address) => boolean | undefined;
  /** The host of a process, if one of the fault's selectors names that host. */
  readonly namedHostOf?: (address: Address) => string | undefined;
}

export function contains(set: AddressSet, address: Address): boolean {
  let first = address;
  while (first >= set.size) {
    const predecessor = set.predecessorOf?.(first);
    if (predecessor === undefined) return set.admits?.(first) ?? set.newcomers;
    first = predecessor;
  }
  return set.addresses.has(first);
}

/** The index of the first set that has the address, or −1. Each packet asks this while a partition lasts. */
export function findSet(sets: readonly AddressSet[], address: Address): number {
  for (let index = 0; index < sets.length; index++) if (contains(sets[index], address)) return index;
  return -1;
}
