import { CORRECT_RESULTS } from '../../contract/correct-results.ts';
import { isBuiltInProperty, PROGRESS } from '../../contract/progress.ts';
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import type { OperationRecord } from '../../contract/world.ts';
import { hasEnded } from '../../engine/judge/history.ts';
import type { Drop, Observer, UnservedCall } from '../../engine/observer.ts';
import type { RunView } from '../../engine/run-view.ts';
import { RunReader, type SnapshotOf } from '../part.ts';
import { Excuses } from './excuses.ts';
import type { Monitors } from './monitors.ts';
import { Progress } from './progress.ts';
import { Results } from './results.ts';

/** Follows what clients are told, for the two built-in properties: `progress` and `correct results`. */
export class ClientResults<P extends ProtocolTypes> extends RunReader<P> implements Observer<P> {
  /** Each report counts the operations without a result. */
  readonly isNeeded = true;
  private readonly monitors: Monitors<P>;
  /** One for each built-in property that the scenario expects, and at least one. */
  private readonly all: readonly Results<P>[];
  /** Null unless the scenario expects progress. */
  private readonly progress: Progress<P> | null;
  /** Null unless an operation without a result can violate an expectation. */
  private readonly excuses: Excuses<P> | null;

  constructor(run: RunView<P>, monitors: Monitors<P>) {
    super(run);
    const { expect, system } = run.plan;
    const [progress, correct] = [PROGRESS, CORRECT_RESULTS].map((name) =>
      expect.find(
        ({ subject }) => subject.kind === 'property' && subject.name === name && isBuiltInProperty(system, name),
      ),
    );
    const expected = [progress, correct].filter((each) => each !== undefined);
    const excuses = new Excuses(run);
    this.monitors = monitors;
    this.all = (expected.length > 0 ? expected : [null]).map((each) => new Results(run, each, monitors, excuses));
    this.progress = progress === undefined ? null : new Progress(run, this.all[0], monitors);
    this.excuses = this.all.some(({ isEnforced }) => isEnforced) ? excuses : null;
  }

  /** Without a property: those of the strictest expectation. */
  find(property?: string): Results<P> | undefined {
    if (property === undefined) return this.all.find(({ isEnforced }) => isEnforced) ?? this.all[0];
    return this.all.find((each) => each.isAbout(property));
  }

  /** What decides a built-in property that the scenario expects; null for any other. */
  findChecker(property: string): Progress<P> | Results<P> | null {
    return property === PROGRESS ? this.progress : (this.find(property) ?? null);
  }

  onBegin(): void {
    this.excuses?.update();
  }

  onOperation(record: OperationRecord<P>): void {
    if (hasEnded(record)) {
      this.progress?.onEnd(record);
      for (const results of this.all) results.onEnd(record);
    } else {
      this.progress?.onBegin(record);
      for (const results of this.all) results.refresh();
    }
    this.awaitOverdue();
  }

  onUnserved(request: UnservedCall): void {
    for (const results of this.all) results.onUnserved(request);
  }

  onDrop({ reason }: Drop): void {
    if (reason === 'lost' || reason === 'removed') this.excuses?.onLoss();
  }

  onDisturbance(): void {
    this.progress?.refresh();
    this.excuses?.update();
    this.awaitOverdue();
  }

  /** An operation may be overdue now. */
  onAlarm(): void {
    this.progress?.refresh();
    this.awaitOverdue();
    if (this.monitors.checksEachEvent) this.monitors.check();
  }

  onEnd(): void {
    if (this.run.contractViolation !== null) return;
    this.progress?.refresh();
    for (const results of this.all) results.refresh();
    this.awaitOverdue();
  }

  private awaitOverdue(): void {
    if (this.progress !== null) this.run.setAlarm(this, this.progress.nextUs);
  }

  snapshot() {
    const all = this.all.map((each) => each.snapshot());
    return { all, progress: this.progress?.snapshot(), excuses: this.excuses?.snapshot() };
  }

  restore({ all, progress, excuses }: SnapshotOf<ClientResults<P>>): void {
    for (const [index, each] of this.all.entries()) each.restore(all[index]);
    if (progress !== undefined) this.progress?.restore(progress);
    if (excuses !== undefined) this.excuses?.restore(excuses);
  }
}
