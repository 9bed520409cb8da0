import type { ContractViolation } from '../contract/contract-violation.ts';
import type { Effect } from '../contract/effect.ts';
import type { Input } from '../contract/input.ts';
import type { Address, Kinded, OperationId } from '../contract/protocol-types.ts';
import type { OperationRecord, ProcessView } from '../contract/world.ts';
import type { Drop, Stall } from '../engine/observer.ts';
import type { ActionDetail } from '../scenario/label.ts';

/**
 * Receives the trace of a run, as data that it may keep: `StepRecorder` does, or a user's own
 * program. It must not change anything. `tracing.ts` is the observer that calls it.
 */
export interface Tracer {
  /** An action is about to be injected. It is no event, and may come later than the last one. */
  injecting?(): void;
  /** While this is true, it gets no events, inputs and effects, and has almost no overhead. */
  readonly isMuted?: boolean;
  /** Gets the `Simulation`, before its first process starts. */
  created?(simulation: unknown): void;
  /** An event is about to be handled. */
  event?(event: ObservedEvent): void;
  /** An input enters the queue of a process with a service time. A later event handles it. */
  queued?(process: Address, input: Input<never>): void;
  /** A process is about to handle an input, as part of the last event. */
  input?(process: Address, input: Input<never>): void;
  /** An effect of a process is about to be carried out. */
  effect?(process: Address, effect: Effect): void;
  /** A message was dropped. */
  dropped?(drop: ObservedDrop): void;
  /** A transfer has stalled or resumed. */
  transfer?(transfer: ObservedTransfer): void;
  /** A client's operation is about to reach its process. */
  began?(record: OperationRecord): void;
  /** An operation has ended, with its verdict. */
  ended?(record: OperationRecord): void;
  /**
   * A fault, membership change or other action of the environment happened.
   * @param lasts links were cut or degraded; this changes something only when it affects a message.
   * @param isFault false for an operation or a step that a script asks for.
   * @param armedInEvent for an aimed fault that fires: the number of the event that armed it.
   */
  action?(
    label: string,
    changed: number,
    lasts?: boolean,
    isFault?: boolean,
    armedInEvent?: number,
    detail?: ActionDetail,
  ): void;
  /** A process has crashed (`down`) or exited (`gone`). */
  stopped?(process: Address, status: 'down' | 'gone'): void;
  /** A watched property became true or false. */
  property?(name: string, holds: boolean, message: string | null): void;
  /** The system under test violated the contract, which ends the run. */
  contractViolation?(violation: ContractViolation): void;
}

export interface ObservedEvent {
  /** The event's number in the run, from 1. */
  readonly number: number;
  readonly sequence: number;
  readonly timeUs: number;
  /** Its name in `event-kind.ts`. */
  readonly kind: string;
  /** The process concerned, −1 for none. */
  readonly process: Address;
  /** The sender of a message; else −1. */
  readonly peer: Address;
  /** Sequence number of the event that caused this one; −1 for the scenario. */
  readonly cause: number;
  /** For an input that has waited: the event that ended the pause or the write, or the input before it. */
  readonly releasedBy?: number | undefined;
  /** When it was scheduled; for a message, when it was sent. */
  readonly bornUs: number;
  /** The message or timer, or null. */
  readonly subject: Kinded | null;
  /** The pending operation of a client that led to it, or null. */
  readonly operation: OperationId | null;
  /** A verb phrase for an event that is shown although it is not an input; else null. */
  readonly says: string | null;
  /** The process that starts; null for other events. */
  readonly started: Pick<ProcessView, 'name' | 'role' | 'host'> | null;
}

export type ObservedDrop = Omit<Drop, 'requestId'>;
export type ObservedTransfer = Stall;
