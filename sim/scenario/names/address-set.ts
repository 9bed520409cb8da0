import type { Address } from '../../contract/protocol-types.ts';

/** A set of addresses, which may include all future processes. */
export interface AddressSet {
  readonly addresses: ReadonlySet<Address>;
  readonly newcomers: boolean;
  /** The number of processes when the set was made; higher addresses are newcomers. */
  readonly size: number;
}

export function contains(set: AddressSet, address: Address): boolean {
  return address < set.size ? set.addresses.has(address) : set.newcomers;
}
