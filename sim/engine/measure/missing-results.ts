/**
 * The operations without a result: failed, unserved, aborted or overdue ones. After the settling time
 * of a `stable` requirement, one without an excuse violates `progress` and `correct results`. All
 * others are *left out*, and are counted by their reason, so that a pass can name them.
 */
import { formatDuration } from '../../base/time.ts';
import { isCorrected } from '../../contract/corrections.ts';
import { isMissingResult, type LeftOut, SETTLING, STOPPED } from '../../contract/missing-results.ts';
import { DEFAULT_OVERDUE_US, PROGRESS } from '../../contract/progress.ts';
import type { Address, Kinded, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { Violation } from '../../contract/violation.ts';
import type { OperationRecord } from '../../contract/world.ts';
import { expectsProgress, findErrorBudget, overdueAfterUs, settledFromUs } from '../../scenario/deadlines.ts';
import type { Expectation } from '../../scenario/plan.ts';
import type { Engine } from '../engine.ts';
import { EnginePart, type SnapshotOf } from '../part.ts';
import type { EndedRecord } from './history.ts';

/** Operations of one kind that have no result. */
export interface Missing {
  readonly kind: string;
  readonly startUs: number;
  /** The process of the client, if there is one. */
  readonly issuer: Address | undefined;
  /** Completes "lookup at n3 …". */
  readonly what: string;
  /** Why the system is not to blame, whatever the scenario expects. */
  readonly reason?: string | undefined;
  /** Default: 1. */
  readonly count?: number;
}

export interface Tally {
  /** The end of the settling time. A fault may move it, and so leave out all earlier operations. */
  readonly fromUs: number;
  readonly total: number;
  readonly leftOut: LeftOut;
  /** For the first operation without an excuse. */
  readonly violation: Violation | null;
}

export class MissingResults<P extends ProtocolTypes> extends EnginePart<P> {
  /** That of a built-in property. Null if the scenario has none: then all operations are left out. */
  readonly expectation: Expectation | null;
  /** Whether an operation without a result can violate the expectation. */
  readonly isEnforced: boolean;
  private tally: Tally = { fromUs: 0, total: 0, leftOut: {}, violation: null };

  constructor(engine: Engine<P>, expectation: Expectation | null) {
    super(engine);
    this.expectation = expectation;
    this.isEnforced = expectation?.requirement.kind === 'stable' && isCorrected(engine.plan, 'missingResultsFail');
  }

  check(): Violation | null {
    return this.isEnforced ? this.read().violation : null;
  }

  get leftOut(): LeftOut {
    return this.read().leftOut;
  }

  onEnd(record: EndedRecord<P>): void {
    const { plan, members } = this.engine;
    const { verdict } = record.judgement;
    if (record.status === 'aborted') {
      const reason = members.selfExited.includes(record.issuer) ? undefined : STOPPED;
      this.add({ ...identify(record), what: 'was aborted, because its process shut itself down', reason });
    } else if (isMissingResult(plan.system, verdict))
      this.add({ ...identify(record), what: `ended without a result: the verdict is "${verdict}"` });
  }

  add(missing: Missing): void {
    const before = this.moveWindow();
    this.tally = this.count(before, missing);
    if (this.tally.violation !== before.violation) this.touch();
  }

  /** Lets the monitor see a violation that a moved window has ended, or the end of the run has brought. */
  refresh(): void {
    if (this.isEnforced && (this.tally.violation ?? this.check()) !== null) this.touch();
  }

  private read(): Tally {
    const tally = this.moveWindow();
    return this.engine.finished
      ? this.listUnended(tally.fromUs).reduce((t, each) => this.count(t, each), tally)
      : tally;
  }

  private moveWindow(): Tally {
    const { tally, expectation, engine } = this;
    const fromUs = expectation === null ? 0 : settledFromUs(expectation.requirement, engine);
    if (fromUs === tally.fromUs) return tally;
    return { fromUs, total: tally.total, leftOut: tally.total > 0 ? { [SETTLING]: tally.total } : {}, violation: null };
  }

  private count(tally: Tally, missing: Missing): Tally {
    const { kind, issuer, what, startUs, count = 1 } = missing;
    const total = tally.total + count;
    const reason = startUs < tally.fromUs ? SETTLING : (missing.reason ?? this.findReason(missing));
    if (reason !== null)
      return { ...tally, total, leftOut: { ...tally.leftOut, [reason]: (tally.leftOut[reason] ?? 0) + count } };
    const processes = issuer === undefined ? [] : [issuer];
    const subject = [kind, ...processes.map((address) => this.engine.world.process(address).name)].join(' at ');
    return { ...tally, total, violation: tally.violation ?? { message: `${subject} ${what}`, processes } };
  }

  /** Why a failure after the settling time is left out; null if it is a violation. */
  private findReason({ kind, startUs }: Missing): string | null {
    const { plan, measurements } = this.engine;
    if (this.expectation === null) return `because nothing expects "${PROGRESS}"`;
    if (findErrorBudget(plan, kind) !== undefined)
      return expectsProgress(plan) ? 'under the error budget' : `because the error budget needs "${PROGRESS}"`;
    if (this.isEnforced) return measurements.excuses?.find(startUs) ?? null;
    const { kind: requirement } = this.expectation.requirement;
    return `because ${requirement === 'stable' ? "the scenario's version" : `"${requirement}"`} allows failures`;
  }

  /** A pending operation may still get its result, so it counts only at the end of the run. */
  private listUnended(fromUs: number): readonly Missing[] {
    const { plan, history, environment, nowUs } = this.engine;
    const pending = history.pending().flatMap((record): readonly Missing[] => {
      const [operation, ageUs] = [identify(record), nowUs - record.startUs];
      const boundUs = overdueAfterUs(plan, operation.kind);
      if (boundUs === Infinity || ageUs <= Math.min(boundUs, DEFAULT_OVERDUE_US)) return [];
      const what = `is overdue: no response within ${formatDuration(boundUs)}`;
      return [{ ...operation, what, reason: ageUs > boundUs ? undefined : 'pending but not yet overdue' }];
    });
    const { unserved, issuers } = environment.workloads;
    const neverIssued = [...new Set(plan.workload.map(({ operation }) => operation))].map((kind) => ({
      ...{ kind, startUs: nowUs, issuer: undefined },
      what: "was unserved, because the client's process had shut itself down",
      count: unserved.countNeverIssued(kind, issuers, { fromUs, untilUs: Infinity }),
    }));
    return [...pending, ...neverIssued.filter(({ count }) => count > 0)];
  }

  private touch(): void {
    if (this.expectation !== null) this.engine.measurements.monitors.touch(this.expectation.subject.name);
  }

  snapshot() {
    return this.tally;
  }

  restore(saved: SnapshotOf<MissingResults<P>>): void {
    this.tally = saved;
  }
}

function identify({ operation, startUs, issuer }: OperationRecord) {
  return { kind: (operation as Kinded).kind, startUs, issuer };
}
