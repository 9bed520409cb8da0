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
  /** As before the correction `natDecidesAtArrival`. */
  private readonly decidesAtSending: boolean;
  private isInside: boolean[] = [];
  /** Until when the NAT lets packets in, by the link from the host inside to the one outside. */
  private openUntilUs = new Map<number, number>();

  constructor(plan: NatPlan, random: StreamFamily, decidesAtSending = false) {
    this.decidesAtSending = decidesAtSending;
    this.plan = plan;
    this.random = random;
  }

  place(host: number, isIn: (who: Selector) => boolean): void {
    const { who, share } = this.plan;
    this.isInside[host] = isIn(who) && this.random.stream(host).chance(share);
  }

  send(from: number, to: number, _bytes: number, nowUs: number): 0 | DropReason {
    this.open(from, to, nowUs);
    return this.decidesAtSending && !this.isOpen(to, from, nowUs) ? 'nat' : 0;
  }

  /**
   * Whether a packet that arrives now passes.
   * @param transferSinceUs for a large message: when it began. Its many packets, and their
   * acknowledgements, have kept both NATs open since then.
   */
  admits(from: number, to: number, transferSinceUs: number | null, nowUs: number): boolean {
    if (transferSinceUs === null) return this.isOpen(to, from, nowUs);
    this.open(from, to, nowUs);
    if (!this.isOpen(to, from, transferSinceUs)) return false;
    this.open(to, from, nowUs);
    return true;
  }

  open(host: number, other: number, nowUs: number): void {
    if (!this.isInside[host]) return;
    const key = linkKey(host, other);
    // A packet that waits for the access link has opened it for a later time already.
    this.openUntilUs.set(key, Math.max(nowUs + this.plan.timeoutUs, this.openUntilUs.get(key) ?? 0));
  }

  private isOpen(host: number, other: number, atUs: number): boolean {
    return !this.isInside[host] || (this.openUntilUs.get(linkKey(host, other)) ?? 0) > atUs;
  }

  snapshot() {
    return { isInside: this.isInside.slice(), openUntilUs: [...this.openUntilUs] };
  }

  restore({ isInside, openUntilUs }: SnapshotOf<Nat>): void {
    this.isInside = isInside.slice();
    this.openUntilUs = new Map(openUntilUs);
  }
}
