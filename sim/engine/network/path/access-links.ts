import type { AccessPlan, Selector } from '../../../scenario/plan.ts';
import type { SnapshotOf } from '../../part.ts';
import type { SharedLink } from './fair-shares.ts';
import type { PathModel } from './model.ts';

/**
 * The line between a host and the Internet. All its links share it. Packets to and from the host wait
 * in two queues without a limit, one for each direction. Files pass beside them: see `transfers.ts`.
 */
export class AccessLinks implements PathModel {
  private readonly plan: readonly AccessPlan[];
  private readonly up = new Direction();
  private readonly down = new Direction();

  constructor(plan: readonly AccessPlan[]) {
    this.plan = plan;
  }

  place(host: number, isIn: (who: Selector) => boolean): void {
    const own = this.plan.filter(({ who }) => isIn(who));
    this.up.bandwidth[host] = own.findLast(({ up }) => up !== null)?.up ?? null;
    this.down.bandwidth[host] = own.findLast(({ down }) => down !== null)?.down ?? null;
  }

  /** The time that a packet needs to leave its host. */
  send(from: number, _to: number, bytes: number, nowUs: number): number {
    return this.up.passUs(from, bytes, nowUs) - nowUs;
  }

  /** When a packet has come in that reaches the line now. Ask in the order of these times. */
  receivedUs(to: number, bytes: number, nowUs: number): number {
    return this.down.passUs(to, bytes, nowUs);
  }

  /** The limits that a file meets. */
  between(from: number, to: number): readonly SharedLink[] {
    const up = this.up.bandwidth[from];
    const down = this.down.bandwidth[to];
    return [
      ...(up === null ? [] : [{ name: `up ${from}`, bitsPerSecond: up }]),
      ...(down === null ? [] : [{ name: `down ${to}`, bitsPerSecond: down }]),
    ];
  }

  snapshot() {
    return { up: this.up.snapshot(), down: this.down.snapshot() };
  }

  restore({ up, down }: SnapshotOf<AccessLinks>): void {
    this.up.restore(up);
    this.down.restore(down);
  }
}

/** The queues of all hosts in one direction. */
class Direction {
  /** Bits per second by host; null for no limit. */
  bandwidth: (number | null)[] = [];
  private freeAtUs: number[] = [];

  /** When the packet has passed the line. */
  passUs(host: number, bytes: number, nowUs: number): number {
    const bandwidth = this.bandwidth[host];
    if (bandwidth === null) return nowUs;
    const startsUs = Math.max(nowUs, this.freeAtUs[host] ?? 0);
    this.freeAtUs[host] = startsUs + transmissionUs(bytes, bandwidth);
    return this.freeAtUs[host];
  }

  snapshot() {
    return { bandwidth: this.bandwidth.slice(), freeAtUs: this.freeAtUs.slice() };
  }

  restore({ bandwidth, freeAtUs }: SnapshotOf<Direction>): void {
    this.bandwidth = bandwidth.slice();
    this.freeAtUs = freeAtUs.slice();
  }
}

/** @param bandwidth in bits per second. */
export function transmissionUs(bytes: number, bandwidth: number): number {
  return Math.ceil((bytes * 8_000_000) / bandwidth);
}
