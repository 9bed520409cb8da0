import type { AccessPlan, Selector } from '../../../scenario/plan.ts';
import type { SnapshotOf } from '../../part.ts';
import type { SharedLink } from './fair-shares.ts';
import type { PathModel } from './model.ts';
import { LONG_WAIT_US, type Saturation } from './saturation.ts';

/**
 * The access link between a host and the Internet, which all its connections share. Packets wait in
 * two unbounded queues, one for each direction. Large messages bypass them: see `../transfers.ts`.
 */
export class AccessLinks implements PathModel {
  private readonly plan: readonly AccessPlan[];
  readonly up: Direction;
  private readonly down: Direction;

  constructor(plan: readonly AccessPlan[], saturation: Saturation) {
    this.plan = plan;
    this.up = new Direction('up', saturation);
    this.down = new Direction('down', saturation);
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

  /** When a packet that reaches the link now has been received. Must be called in order of time. */
  receivedUs(to: number, bytes: number, nowUs: number): number {
    return this.down.passUs(to, bytes, nowUs);
  }

  /** The bandwidth limits of a transfer between two hosts. */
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
  /** By host: when its queue is empty. */
  freeAtUs: number[] = [];
  private readonly name: string;
  private readonly saturation: Saturation;

  constructor(name: string, saturation: Saturation) {
    this.name = name;
    this.saturation = saturation;
  }

  /** When the packet has passed the link. */
  passUs(host: number, bytes: number, nowUs: number): number {
    const bandwidth = this.bandwidth[host];
    if (bandwidth === null) return nowUs;
    const startsUs = Math.max(nowUs, this.freeAtUs[host] ?? 0);
    if (startsUs - nowUs >= LONG_WAIT_US)
      this.saturation.add({ name: `${this.name} ${host}`, bitsPerSecond: bandwidth }, bytes, startsUs - nowUs, nowUs);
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
