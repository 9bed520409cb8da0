import type { ContractViolation } from '../contract/contract-violation.ts';
import type { OperationId, ProtocolTypes } from '../contract/protocol-types.ts';
import { plannedWorkloadEndUs } from '../scenario/deadlines.ts';
import type { Plan } from '../scenario/plan.ts';
import { EventQueue } from './event-queue.ts';
import { Fingerprint } from './fingerprint.ts';

export const NO_OPERATION: OperationId = -1;

/**
 * The variables of a run that belong to no single part of the engine. Their invariants hold between
 * two events. Restoring a checkpoint (`checkpoint.ts`) returns the run to another such moment.
 */
export class RunState<P extends ProtocolTypes> {
  /** The validated scenario. Only its end and its expectations can change during the run. */
  plan: Plan<P>;
  /**
   * Whether a state may have changed although it is the same object. A user's code may change what
   * freezing cannot protect, such as a typed array, or run with `strict: false`.
   */
  readonly mayChangeInPlace: boolean;

  // The clock and the events

  /** Virtual time, in whole microseconds. It never decreases. */
  nowUs = 0;
  /**
   * The future event list, ordered by time and then by sequence number. No event in it is earlier
   * than `nowUs`, except on a live network, whose events may be overdue.
   */
  readonly queue = new EventQueue();
  /**
   * How many events were ever scheduled, which is the sequence number of the next one. No number
   * is used twice, so the order of the queue is total.
   */
  scheduled = 0;
  /**
   * The sequence number of the event that is being handled or was handled last; −1 before the
   * first. A new event records it as its cause. Invariant: `current < scheduled`.
   */
  current = -1;
  /**
   * The client's operation that led to the event that is being handled. A new event inherits it,
   * so each message can be traced to its operation. Between events it is `NO_OPERATION`.
   */
  operation = NO_OPERATION;
  /** How many events were handled. The start of a process counts as one, but is never scheduled. */
  events = 0;
  /** A hash of those events in their order, with the verdicts and the injected actions. */
  readonly fingerprint = new Fingerprint();
  /** How many events in a row have not advanced the clock. `livelock.ts` bounds their number. */
  eventsAtThisInstant = 0;
  /** The timers without a delay among them. Invariant: `timersAtThisInstant <= eventsAtThisInstant`. */
  timersAtThisInstant = 0;

  // The phases of a run

  /** Whether the initial processes have started. No event of the queue is handled before that. */
  hasBegun = false;
  /** The state of the system's judge (its test oracle). It is null until `hasBegun`. */
  judgeState: unknown = null;
  /**
   * When the membership or the network last changed; null if they never did. The deadlines of
   * liveness properties count from here. Invariant: `lastDisturbanceUs <= nowUs`.
   */
  lastDisturbanceUs: number | null = null;
  /**
   * The end of the script and of the workloads with `until` or `count`, as far as it is known. It
   * never decreases. Quiescence begins after both this time and `lastDisturbanceUs`.
   */
  workloadEndUs: number;
  /** Whether the final checks have been made. It becomes true only at `plan.durationUs`. */
  finished = false;
  /** Why the run was aborted; null if it was not. Once it is set, no further event is handled. */
  contractViolation: ContractViolation | null = null;

  // Tallies. Checkpoints share the arrays, so an array is replaced and never changed.

  /** How many entries of the log of a live network were handled. It stays 0 in a simulated run. */
  followed = 0;
  /** How many packets were lost at random, also those that TCP sent again. */
  losses = 0;
  /** The losses and the events of the scenario that the faults `deliver` and `skip` suppress. */
  suppressions: readonly string[] = [];
  /** The APIs that hosted code has called, and that a simulation does not have. */
  refusedApis: readonly string[] = [];
  /** The paths of the functions of a user's modification that the run has called. */
  calledChanges: readonly string[] = [];

  // An observer sees from these that an event has changed something. Checkpoints do not include them.

  /** Grows when the judge's state may have changed, even in place. */
  judgeChanges = 0;
  /** Grows with each request of the script or of a workload with `count`. */
  workloadChanges = 0;

  constructor(plan: Plan<P>) {
    this.plan = plan;
    this.mayChangeInPlace = plan.code !== 'built-in' && !plan.isTested;
    this.workloadEndUs = plannedWorkloadEndUs(plan);
  }
}
