/** Finds links that stay saturated. Only messages that wait long for bandwidth come here. */
import { MILLISECOND, SECOND } from '../../../base/time.ts';
import type { SnapshotOf } from '../../part.ts';
import type { SharedLink } from './fair-shares.ts';

/** A period in which a link was mostly busy with messages that had to wait. */
export interface SaturatedLink extends SharedLink {
  /** When the first and the last of these messages were sent. */
  readonly fromUs: number;
  readonly untilUs: number;
  /** The time that all of them take on the link. It exceeds the period if the queue grows. */
  readonly busyUs: number;
  readonly maxWaitUs: number;
  /** When the last one has passed. */
  readonly freeAtUs: number;
}

export const LONG_WAIT_US = 250 * MILLISECOND;
/** Below 1, since the queue of an overloaded link oscillates: handshakes wait in it too, and time out. */
const MIN_UTILIZATION = 0.7;
const MAX_GAP_US = 5 * SECOND;
/** Anything less is a burst. */
const MIN_PERIOD_US = 10 * SECOND;

export class Saturation {
  private current = new Map<string, SaturatedLink>();
  /** For each link, the last period that was more than a burst. */
  private lasting = new Map<string, SaturatedLink>();

  get all(): readonly SaturatedLink[] {
    return [...this.lasting.values()];
  }

  /** A message must wait for at least `LONG_WAIT_US`. */
  add({ name, bitsPerSecond, entry }: SharedLink, bytes: number, waitUs: number, nowUs: number): void {
    const last = this.current.get(name);
    const continues =
      last?.bitsPerSecond === bitsPerSecond &&
      nowUs <= last.freeAtUs + MAX_GAP_US &&
      last.busyUs >= MIN_UTILIZATION * (nowUs - last.fromUs);
    const before = continues ? last : { fromUs: nowUs, busyUs: 0, maxWaitUs: 0, freeAtUs: nowUs };
    // The head of the queue has not waited, so it is not counted yet.
    const headUs = Math.max(0, nowUs + waitUs - Math.max(nowUs, before.freeAtUs));
    const ownUs = (8 * bytes * SECOND) / bitsPerSecond;
    const period = {
      name,
      bitsPerSecond,
      entry,
      fromUs: before.fromUs,
      untilUs: nowUs,
      busyUs: before.busyUs + headUs + ownUs,
      maxWaitUs: Math.max(before.maxWaitUs, waitUs),
      freeAtUs: nowUs + waitUs + ownUs,
    };
    this.current.set(name, period);
    if (nowUs - period.fromUs >= MIN_PERIOD_US) this.lasting.set(name, period);
  }

  snapshot() {
    return { current: [...this.current], lasting: [...this.lasting] };
  }

  restore({ current, lasting }: SnapshotOf<Saturation>): void {
    this.current = new Map(current);
    this.lasting = new Map(lasting);
  }
}
