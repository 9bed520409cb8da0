import type { ProtocolTypes } from '../contract/protocol-types.ts';
import { SetupError } from '../contract/system.ts';
import type { Place } from '../scenario/plan.ts';
import { Actions, type Ending } from './actions.ts';
import { Churn, type EndedSession } from './churn.ts';
import type { Engine } from './engine.ts';
import { ACTION, ACTION_END, CHURN, FAULT_RATE, RESTART, SESSION, WORKLOAD } from './event-kind.ts';
import type { ScheduledEvent } from './event-queue.ts';
import type { ProcessRecord } from './process-record.ts';
import type { Saved } from './saved.ts';
import { Unserved } from './unserved.ts';
import { Workloads } from './workloads.ts';

/**
 * Everything in a run that is not the protocol: actions, churn, workload and faults by rate. It
 * uses the same event queue, and its own random streams.
 */
export class Environment<P extends ProtocolTypes> {
  /** The current event schedules the next of its kind, and does nothing else. */
  isSkipping = false;
  private readonly engine: Engine<P>;
  readonly actions: Actions<P>;
  readonly churn: Churn<P>;
  private readonly workloads: Workloads<P>;
  private readonly questions: Unserved<P>;

  constructor(engine: Engine<P>) {
    this.engine = engine;
    this.questions = new Unserved(engine);
    this.actions = new Actions(engine, this.questions);
    this.churn = new Churn(engine);
    this.workloads = new Workloads(engine, this.questions);
  }

  /** Questions of the workload that no process took, by operation. */
  get unserved(): Readonly<Record<string, number>> {
    return this.questions.total(this.workloads.issuers);
  }

  begin(): void {
    this.actions.begin();
    this.churn.begin();
    this.workloads.begin();
  }

  started(process: ProcessRecord<P>): void {
    this.workloads.started(process);
    this.churn.started(process);
  }

  /**
   * Handles the environment's events. @throws SetupError with the place of the scenario's entry.
   */
  handle(event: Pick<ScheduledEvent, 'sequence' | 'kind' | 'target' | 'peer' | 'extra' | 'payload'>): void {
    const { sequence, kind, target, peer, extra, payload } = event;
    const { tape, exceptions } = this.engine;
    this.isSkipping =
      tape?.begin(
        sequence < 0
          ? String(target)
          : `${kind} ${target} ${peer} ${extra} ${(payload as EndedSession | null)?.address}`,
        sequence,
        this.engine,
      ) === false ||
      (exceptions.length > 0 && exceptions.includes(`skip ${sequence}`));
    try {
      this.carryOut(kind, target, peer, extra, payload);
    } catch (error) {
      if (error instanceof SetupError) error.place = this.placeOf(kind, target);
      throw error;
    } finally {
      this.isSkipping = false;
    }
  }

  private placeOf(kind: number, target: number): Place | null {
    const { actions, faultRates, workload } = this.engine.plan;
    if (kind === ACTION) return actions[target].place;
    if (kind === FAULT_RATE) return faultRates[target].place;
    return kind === WORKLOAD ? workload[target].place : null;
  }

  private carryOut(kind: number, target: number, peer: number, extra: number, payload: unknown): void {
    switch (kind) {
      case ACTION:
        this.actions.strikePlanned(target);
        return;
      case ACTION_END:
        this.actions.onEnd(payload as Ending, target);
        return;
      case RESTART:
        this.actions.onRestart(target, extra);
        return;
      case FAULT_RATE:
        this.actions.onFaultRate(target);
        return;
      case CHURN:
        this.churn.onChurn(target, extra, payload as EndedSession | null);
        return;
      case SESSION:
        this.churn.onSession(target, peer, extra);
        return;
      case WORKLOAD:
        this.workloads.onWorkload(target, peer, extra);
        return;
      default:
        throw new Error(`an event of unknown kind ${kind}`);
    }
  }

  snapshot() {
    return {
      actions: this.actions.snapshot(),
      churn: this.churn.snapshot(),
      workloads: this.workloads.snapshot(),
      unserved: this.questions.snapshot(),
    };
  }

  restore(state: Saved<Environment<P>>): void {
    this.actions.restore(state.actions);
    this.churn.restore(state.churn);
    this.workloads.restore(state.workloads);
    this.questions.restore(state.unserved);
  }
}
