import type { ProtocolTypes } from '../contract/protocol-types.ts';
import type { Action, TimedAction } from '../scenario/plan.ts';
import type { FaultTally } from './actions.ts';
import type { Engine } from './engine.ts';
import { ACTION } from './event-kind.ts';
import { hashText } from './fingerprint.ts';
import { queueArrivals } from './path/arrivals.ts';
import type { Saved } from './saved.ts';

/**
 * Actions that happen after a given event. A user injects them by hand. A plan that contains the
 * same actions gives the same run.
 */
export class Injections<P extends ProtocolTypes> {
  /** Injected by hand, in order. */
  manual: readonly TimedAction[] = [];
  private readonly run: Engine<P>;
  /** Indices of the plan's injections, in order. */
  private readonly planned: readonly number[];
  private nextIndex = 0;

  constructor(run: Engine<P>) {
    this.run = run;
    const { actions } = run.plan;
    const eventBefore = (index: number): number => actions[index].afterEvent ?? 0;
    this.planned = [...actions.keys()]
      .filter((index) => actions[index].afterEvent !== null)
      .sort((a, b) => eventBefore(a) - eventBefore(b) || a - b);
  }

  /** The time of the next planned injection; Infinity if its event is still to come. */
  get nextUs(): number {
    if (this.nextIndex === this.planned.length) return Infinity;
    const { afterEvent, atUs } = this.run.plan.actions[this.planned[this.nextIndex]];
    const { events, tape } = this.run;
    const isDue = (afterEvent ?? 0) <= events;
    // A re-run may have fewer or more events, so the time counts.
    if (tape?.otherwise) return tape.timeOf(String(this.planned[this.nextIndex])) + (isDue ? 0 : 1);
    return isDue ? atUs : Infinity;
  }

  /** Carries out the planned injections that are due. */
  strike(): void {
    const { run } = this;
    while (this.nextUs <= run.nowUs) {
      const index = this.planned[this.nextIndex++];
      this.prepare(run.plan.actions[index].action);
      run.environment.handle({ sequence: -1, kind: ACTION, target: index, peer: -1, extra: 0, payload: null });
      queueArrivals(run);
      if (run.measurements.checkEachEvent) run.measurements.check();
    }
  }

  inject(action: Action, label: string): FaultTally {
    const { run } = this;
    const { environment, measurements } = run;
    const timed: TimedAction = { atUs: run.nowUs, afterEvent: run.events, action, label, place: null };
    this.manual = [...this.manual, timed];
    this.prepare(action);
    try {
      const tally = environment.actions.strikeNow(timed);
      queueArrivals(run);
      if (measurements.checkEachEvent) measurements.check();
      return tally;
    } catch (error) {
      run.recordBreakdown(error);
      // The action changed at least one thing.
      return { ...environment.actions.tallies[environment.actions.tallies.length - 1], changed: 1 };
    }
  }

  /**
   * First takes all measurements that are due, so the result does not depend on how the run came
   * here. An injection at the end of the run continues the run for that instant.
   */
  private prepare(action: Action): void {
    const { run } = this;
    const { nowUs, measurements, plan, fingerprint } = run;
    const firstUs = run.queue.first()?.timeUs ?? Infinity;
    while (measurements.nextUs <= nowUs && firstUs > nowUs) measurements.measure();
    if (nowUs >= plan.durationUs) {
      if (firstUs > plan.durationUs) run.finish();
      run.finished = false;
    }
    fingerprint.mix(hashText(action.kind));
    fingerprint.mixNumber(nowUs);
  }

  snapshot() {
    return { manual: this.manual, nextIndex: this.nextIndex };
  }

  restore({ manual, nextIndex }: Saved<Injections<P>>): void {
    this.manual = manual;
    this.nextIndex = nextIndex;
  }
}
