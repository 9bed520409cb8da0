import type { Address } from '../../contract/protocol-types.ts';
import { addTo, removeFrom } from '../multimap.ts';
import type { SnapshotOf } from '../part.ts';

/** The members of multicast groups. Joining and leaving take constant time. */
export class Groups {
  private readonly members = new Map<string, Set<Address>>();
  private readonly joined = new Map<Address, Set<string>>();
  /** The results of `list`, until the group changes. Checkpoints share them. */
  private readonly lists = new Map<string, readonly Address[]>();

  join(address: Address, group: string): void {
    addTo(this.members, group, address);
    addTo(this.joined, address, group);
    this.lists.delete(group);
  }

  leave(address: Address, group: string): void {
    removeFrom(this.members, group, address);
    removeFrom(this.joined, address, group);
    this.lists.delete(group);
  }

  leaveAll(address: Address): void {
    for (const group of this.joined.get(address) ?? []) this.leave(address, group);
  }

  isMember(address: Address, group: string): boolean {
    return this.members.get(group)?.has(address) === true;
  }

  hasJoinedAny(address: Address): boolean {
    return (this.joined.get(address)?.size ?? 0) > 0;
  }

  /** The members by address, so that the order of copies does not depend on who joined first. */
  list(group: string): readonly Address[] {
    const members = this.members.get(group);
    if (members === undefined) return [];
    const list = this.lists.get(group) ?? [...members].sort((a, b) => a - b);
    this.lists.set(group, list);
    return list;
  }

  snapshot() {
    return new Map([...this.members.keys()].map((group) => [group, this.list(group)]));
  }

  restore(saved: SnapshotOf<Groups>): void {
    for (const group of new Set([...this.members.keys(), ...saved.keys()])) {
      const list = saved.get(group) ?? [];
      if (list === this.lists.get(group)) continue;
      for (const address of this.members.get(group) ?? []) this.leave(address, group);
      for (const address of list) this.join(address, group);
      this.lists.set(group, list);
    }
  }
}
