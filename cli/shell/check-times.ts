/** How much of a run's time the checks of its properties take. */
import { sumOf } from '../../sim/base/collections.ts';
import type { CheckTimer } from '../../sim/observers/properties/monitors.ts';

/** A shorter time says little: at first, all code is slow. */
const MIN_MS = 1000;

export class CheckTimes {
  private readonly nowMs: () => number;
  private readonly startedMs: number;
  private readonly byProperty = new Map<string, number>();

  constructor(nowMs = () => performance.now()) {
    this.nowMs = nowMs;
    this.startedMs = nowMs();
  }

  readonly timer: CheckTimer = (property, check) => {
    const beforeMs = this.nowMs();
    const violation = check();
    this.byProperty.set(property, (this.byProperty.get(property) ?? 0) + this.nowMs() - beforeMs);
    return violation;
  };

  /** The costliest property, if all checks together have taken more than half of the time; else null. */
  findDominant(): string | null {
    const times = [...this.byProperty].sort(([, a], [, b]) => b - a);
    const checkingMs = sumOf(times, ([, ms]) => ms);
    return checkingMs > Math.max(MIN_MS, (this.nowMs() - this.startedMs) / 2) ? times[0][0] : null;
  }
}
