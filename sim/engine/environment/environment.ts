import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import { SetupError } from '../../contract/system.ts';
import type { SourceLocation, TimeWindow } from '../../scenario/plan.ts';
import { ACTION, FAULT_RATE, WORKLOAD } from '../event-kind.ts';
import type { ScheduledEvent } from '../event-queue.ts';
import type { SnapshotOf } from '../part.ts';
import { EnginePart } from '../part.ts';
import type { ProcessRecord } from '../processes/process-record.ts';
import { Actions } from './actions.ts';
import { Churn, type EndedSession } from './churn.ts';
import { Clients, formatTurn } from './clients.ts';
import type { Turn } from './turn.ts';
import type { UnservedCount } from './unserved.ts';
import { Workloads } from './workloads.ts';

type ScenarioEvent = Pick<ScheduledEvent, 'sequence' | 'kind' | 'target' | 'peer' | 'extra' | 'payload'>;

/**
 * Everything in a run that is not the protocol: actions, churn, workload and faults by rate. It
 * uses the same event queue, and its own random streams.
 */
export class Environment<P extends ProtocolTypes> extends EnginePart<P> {
  /** The current event is suppressed: it only schedules the next one of its kind. */
  isSkipping = false;
  readonly actions: Actions<P> = new Actions(this.engine);
  readonly churn: Churn<P> = new Churn(this.engine);
  readonly clients: Clients<P> = new Clients(this.engine);
  readonly workloads: Workloads<P> = new Workloads(this.engine);

  /** Requests of the workload that no process accepted, by operation. */
  countUnserved(window?: TimeWindow): readonly UnservedCount[] {
    return this.workloads.unserved.total(this.workloads.issuers, window);
  }

  begin(): void {
    this.engine.activeFaults.begin();
    this.engine.processing.begin();
    this.actions.begin();
    this.churn.begin();
    this.workloads.begin();
  }

  started(process: ProcessRecord<P>): void {
    this.engine.processing.started(process);
    this.workloads.started(process);
    this.churn.started(process);
  }

  /**
   * Handles an event of the scenario, unless an intervention or `skip` suppresses it.
   * @throws SetupError with the source location of its entry.
   */
  handle(event: ScenarioEvent, carryOut: (event: ScenarioEvent, environment: this) => void): void {
    const { sequence, kind, target } = event;
    const { draws, suppressions } = this.engine;
    const turn = kind === WORKLOAD ? (event.payload as Turn | null) : null;
    this.isSkipping =
      draws?.begin(turn ? formatTurn(turn) : scenarioEventKey(event), sequence, this.engine, turn !== null) === false ||
      (suppressions.length > 0 && suppressions.includes(`skip ${sequence}`));
    try {
      carryOut(event, this);
    } catch (error) {
      if (error instanceof SetupError) error.place = this.locationOf(kind, target);
      throw error;
    } finally {
      this.isSkipping = false;
    }
  }

  private locationOf(kind: number, target: number): SourceLocation | null {
    const { actions, faultRates, workload } = this.engine.plan;
    if (kind === ACTION) return actions[target].place;
    if (kind === FAULT_RATE) return faultRates[target].place;
    return kind === WORKLOAD ? workload[target].place : null;
  }

  snapshot() {
    return {
      actions: this.actions.snapshot(),
      churn: this.churn.snapshot(),
      clients: this.clients.snapshot(),
      workloads: this.workloads.snapshot(),
      unserved: this.workloads.unserved.snapshot(),
    };
  }

  restore(state: SnapshotOf<Environment<P>>): void {
    this.actions.restore(state.actions);
    this.churn.restore(state.churn);
    this.clients.restore(state.clients);
    this.workloads.restore(state.workloads);
    this.workloads.unserved.restore(state.unserved);
  }
}

function scenarioEventKey({ sequence, kind, target, peer, extra, payload }: ScenarioEvent): string {
  if (sequence < 0) return String(target);
  return `${kind} ${target} ${peer} ${extra} ${(payload as EndedSession | null)?.address}`;
}
