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
    this.up = new Direction(saturation);
    this.down = new Direction(saturation);
  }

  place(host: number, isIn: (who: Selector) => boolean): void {
    const own = this.plan.filter(({ who }) => isIn(who));
    for (const direction of ['up', 'down'] as const) {
      const entry = this.plan.findLastIndex((each) => own.includes(each) && each[direction] !== null);
      const bitsPerSecond = this.plan[entry]?.[direction] ?? null;
      this[direction].links[host] =
        bitsPerSecond === null ? null : { name: `${direction} ${host}`, bitsPerSecond, entry };
    }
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
    return [this.up.links[from], this.down.links[to]].filter((link) => link !== null);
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
  /** By host; null for no limit. */
  links: (SharedLink | null)[] = [];
  /** By host: when its queue is empty. */
  freeAtUs: number[] = [];
  private readonly saturation: Saturation;

  constructor(saturation: Saturation) {
    this.saturation = saturation;
  }

  /** When the packet has passed the link. */
  passUs(host: number, bytes: number, nowUs: number): number {
    const link = this.links[host];
    if (link === null) return nowUs;
    const startsUs = Math.max(nowUs, this.freeAtUs[host] ?? 0);
    if (startsUs - nowUs >= LONG_WAIT_US) this.saturation.add(link, bytes, startsUs - nowUs, nowUs);
    this.freeAtUs[host] = startsUs + transmissionUs(bytes, link.bitsPerSecond);
    return this.freeAtUs[host];
  }

  snapshot() {
    return { links: this.links.slice(), freeAtUs: this.freeAtUs.slice() };
  }

  restore({ links, freeAtUs }: SnapshotOf<Direction>): void {
    this.links = links.slice();
    this.freeAtUs = freeAtUs.slice();
  }
}

/** @param bandwidth in bits per second. */
export function transmissionUs(bytes: number, bandwidth: number): number {
  return Math.ceil((bytes * 8_000_000) / bandwidth);
}
