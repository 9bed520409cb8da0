/** Finds links that stay saturated. Only messages that wait long for bandwidth come here. */
import { MILLISECOND, SECOND } from '../../../base/time.ts';
import type { SnapshotOf } from '../../part.ts';
import type { SharedLink } from './fair-shares.ts';

/** A period in which a link was nearly always busy with messages that had to wait. */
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

export const LONG_WAIT_US = 100 * MILLISECOND;
const MIN_UTILIZATION = 0.9;
const MAX_GAP_US = 5 * SECOND;
/** Anything less is a burst. */
const MIN_PERIOD_US = 10 * SECOND;
const MIN_PEAK_WAIT_US = 500 * MILLISECOND;

export class Saturation {
  private current = new Map<string, SaturatedLink>();
  /** For each link, the last period that was more than a burst. */
  private lasting = new Map<string, SaturatedLink>();

  get all(): readonly SaturatedLink[] {
    return [...this.lasting.values()];
  }

  /** A message must wait for at least `LONG_WAIT_US`. */
  add({ name, bitsPerSecond }: SharedLink, bytes: number, waitUs: number, nowUs: number): void {
    const last = this.current.get(name);
    const continues =
      last?.bitsPerSecond === bitsPerSecond &&
      nowUs <= last.freeAtUs + MAX_GAP_US &&
      last.busyUs >= MIN_UTILIZATION * (nowUs - last.fromUs);
    const before = continues ? last : { fromUs: nowUs, busyUs: waitUs, maxWaitUs: 0 };
    const ownUs = (8 * bytes * SECOND) / bitsPerSecond;
    const period = {
      name,
      bitsPerSecond,
      fromUs: before.fromUs,
      untilUs: nowUs,
      busyUs: before.busyUs + ownUs,
      maxWaitUs: Math.max(before.maxWaitUs, waitUs),
      freeAtUs: nowUs + waitUs + ownUs,
    };
    this.current.set(name, period);
    if (nowUs - period.fromUs >= MIN_PERIOD_US && period.maxWaitUs >= MIN_PEAK_WAIT_US) this.lasting.set(name, period);
  }

  snapshot() {
    return { current: [...this.current], lasting: [...this.lasting] };
  }

  restore({ current, lasting }: SnapshotOf<Saturation>): void {
    this.current = new Map(current);
    this.lasting = new Map(lasting);
  }
}
