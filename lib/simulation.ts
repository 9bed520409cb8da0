/** What a program sees of a run. The class has further members, for reports, tools and UIs. */

import type { ContractViolation } from '../sim/contract/contract-violation.ts';
import type { OperationRecord, ProtocolTypes, World } from '../sim/protocol.ts';
import { type Report, type RunMetadata, reportOf as reportOfInner } from '../sim/report/report.ts';
import type { Plan } from '../sim/scenario/plan.ts';
import { Simulation as Inner } from '../sim/simulation/simulation.ts';

/** A run of a plan, which begins at time 0. The same plan gives the same run on every platform. */
export interface Simulation<P extends ProtocolTypes = ProtocolTypes> {
  readonly plan: Plan<P>;
  /** The processes and the messages in flight, as a property sees them. */
  readonly world: World<P>;
  /** The clients' operations, in the order of their starts. See `keepFirst`. */
  readonly history: readonly OperationRecord<P>[];
  /** Virtual time in microseconds. */
  readonly nowUs: number;
  /** The number of events so far, including the starts at time 0. */
  readonly events: number;
  /** A hash of all events so far: sixteen hexadecimal digits. */
  readonly fingerprint: string;
  /** Whether the run has reached its duration. */
  readonly finished: boolean;
  /** Why the run was aborted, such as a handler that threw; null if it was not. */
  readonly contractViolation: ContractViolation | null;
  /** Handles the next event; false if the run has ended. */
  step(): boolean;
  /** Handles the events up to and including `timeUs`, but at most `atMost`. Returns their number. */
  runUntil(timeUs: number, atMost?: number): number;
  /** Runs to the end. @throws Error on a contract violation. */
  run(): void;
  /** The complete state of the run, for `restore`. */
  snapshot(): Pick<this, 'nowUs' | 'events'>;
  /** Returns to a snapshot of this run, earlier or later. */
  restore(snapshot: Pick<this, 'nowUs' | 'events'>): void;
}

/** @param options `history` has the first `keepFirst` operations (100,000), then the bad ones and every 100th. */
export const Simulation: new <P extends ProtocolTypes = ProtocolTypes>(
  plan: Plan<P>,
  options?: { readonly keepFirst?: number },
) => Simulation<P> = Inner;

/** What the command prints with `--json`; see `docs/reference/report.md`. */
export function reportOf<P extends ProtocolTypes>(run: Simulation<P>, about: RunMetadata): Report {
  return reportOfInner(run as Inner<P>, about);
}
