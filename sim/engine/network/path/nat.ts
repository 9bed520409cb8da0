import type { StreamFamily } from '../../../random/streams.ts';
import type { NatPlan, Selector } from '../../../scenario/plan.ts';
import type { DropReason } from '../../measure/counters.ts';
import type { SnapshotOf } from '../../part.ts';
import { linkKey, type PathModel } from './model.ts';

/**
 * Hosts behind a NAT with *address-dependent filtering* (RFC 4787, section 5), also known as a
 * restricted cone. Packets from a host pass only if the host behind the NAT has sent something to
 * it within the timeout. All others are dropped without an answer. Only packets from the inside
 * renew the time (REQ-6).
 */
export class Nat implements PathModel {
  private readonly plan: NatPlan;
  private readonly random: StreamFamily;
  private isInside: boolean[] = [];
  /** Until when the NAT lets packets in, by the link from the host inside to the one outside. */
  private openUntilUs = new Map<number, number>();

  constructor(plan: NatPlan, random: StreamFamily) {
    this.plan = plan;
    this.random = random;
  }

  place(host: number, isIn: (who: Selector) => boolean): void {
    const { who, share } = this.plan;
    this.isInside[host] = isIn(who) && this.random.stream(host).chance(share);
  }

  send(from: number, to: number, _bytes: number, nowUs: number): 0 | DropReason {
    if (this.isInside[from]) this.openUntilUs.set(linkKey(from, to), nowUs + this.plan.timeoutUs);
    if (!this.isInside[to]) return 0;
    return (this.openUntilUs.get(linkKey(to, from)) ?? 0) > nowUs ? 0 : 'nat';
  }

  snapshot() {
    return { isInside: this.isInside.slice(), openUntilUs: [...this.openUntilUs] };
  }

  restore({ isInside, openUntilUs }: SnapshotOf<Nat>): void {
    this.isInside = isInside.slice();
    this.openUntilUs = new Map(openUntilUs);
  }
}
