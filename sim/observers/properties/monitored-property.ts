import type { Property } from '../../contract/property.ts';
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import { checkProperty, type Violation } from '../../contract/violation.ts';
import { type ResultWindow, TIME } from '../../engine/judge/reader.ts';
import type { RunView } from '../../engine/run-view.ts';
import { CachedCheck } from './cached-check.ts';
import { applyResult, createMonitor, type Interval, type PropertyMonitor } from './property-monitor.ts';

/** One property in a run: its check, and its results. `monitors.ts` decides when to check it. */
export class MonitoredProperty<P extends ProtocolTypes> {
  readonly name: string;
  readonly property: Property<P>;
  readonly check: CachedCheck<P>;
  /** Whether something has happened since its last check that could affect it. */
  isDue = true;
  /** What `checkBeforeEvent` has found. It counts at that event, even if the event undoes it. */
  beforeEvent: Violation | null = null;
  /**
   * Lacks the following fields' latest values until someone reads `monitor`. A copy costs more than
   * most checks, and a copy of all intervals at each change would make long churn quadratic.
   */
  private saved: PropertyMonitor;
  private checks = 0;
  private checkedUs = 0;
  private lastViolation: Violation | null = null;
  private trueIntervals: Interval[] = [];

  constructor(name: string, property: Property<P>, window?: ResultWindow) {
    this.name = name;
    this.property = property;
    this.check = new CachedCheck(property, window);
    this.saved = createMonitor(name);
  }

  get monitor(): PropertyMonitor {
    const { saved, checks, checkedUs, lastViolation } = this;
    if (checks === saved.checks) return saved;
    const hasChanged = this.trueIntervals.at(-1) !== saved.trueIntervals.at(-1);
    const trueIntervals = hasChanged ? this.trueIntervals.slice() : saved.trueIntervals;
    this.saved = { ...saved, checks, checkedUs, lastViolation, trueIntervals };
    return this.saved;
  }

  set monitor(monitor: PropertyMonitor) {
    this.saved = monitor;
    this.checks = monitor.checks;
    this.checkedUs = monitor.checkedUs;
    this.lastViolation = monitor.lastViolation;
    this.trueIntervals = monitor.trueIntervals.slice();
  }

  /** Whether it needs a check when only time has passed. */
  get followsTime(): boolean {
    return this.check.hasRead(TIME) && this.saved.holds === true;
  }

  /** Time alone can violate a property, and a check after the next event would miss it if that event undoes it. */
  checkBeforeEvent(run: RunView<P>): void {
    if (!this.followsTime || this.beforeEvent !== null) return;
    const violation = this.check.call(run, checkProperty);
    if (violation === null || violation.gaveUp === true) return;
    this.beforeEvent = violation;
    this.touch();
  }

  /** Makes it due, and its last result invalid. */
  touch(): void {
    this.isDue = true;
    this.check.invalidate();
  }

  /** Whether a check with this result changes more than the count and the message. */
  isNew(violation: Violation | null): boolean {
    return violation?.gaveUp === true ? this.saved.gaveUp === null : (violation === null) !== this.saved.holds;
  }

  /** Counts a check. @returns whether the property has become true or false. */
  record(violation: Violation | null, run: RunView<P>): boolean {
    this.checks++;
    this.checkedUs = run.nowUs;
    if (violation !== null && violation.gaveUp !== true) this.lastViolation = violation;
    if (!this.isNew(violation)) return false;
    this.saved = applyResult(this.saved, violation, run);
    if (violation?.gaveUp === true) return false;
    // The result alternates, so a violation ends the last interval, if there is one.
    const ended = violation === null ? undefined : this.trueIntervals.pop();
    if (ended !== undefined) this.trueIntervals.push({ fromUs: ended.fromUs, untilUs: run.nowUs });
    if (violation === null) this.trueIntervals.push({ fromUs: run.nowUs, untilUs: null });
    return true;
  }
}
