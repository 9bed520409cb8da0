/**
 * A system's summary at the end of a window. The window counts the operations that began in it, but
 * some of them end later. So the formulas that count operations can be evaluated again: with the
 * later counts, and with all else as it was at the end of the window.
 */
import type { RunSummary } from '../../contract/metrics.ts';
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import type { System } from '../../contract/system.ts';

type Values = Readonly<Record<string, number>>;
type Run = RunSummary<ProtocolTypes, unknown>;

interface Count {
  readonly operation: string;
  readonly verdict: string | undefined;
  readonly count: number;
}

export class CountingSummary {
  readonly values: Values;
  private readonly system: Pick<System, 'summary' | 'metrics'>;
  private readonly run: Run;
  private readonly nowUs: number;
  /** What the formulas have asked `countEnded` at the end of the window. */
  private readonly counts: Count[] = [];
  /** A cache: the metrics that count each kind of operation. */
  private readonly dependents = new Map<string, readonly string[]>();

  constructor(system: Pick<System, 'summary' | 'metrics'>, run: Run) {
    this.system = system;
    this.run = run;
    this.nowUs = run.world.nowUs;
    const countEnded: Run['countEnded'] = (operation, verdict) => {
      const count = run.countEnded(operation, verdict);
      this.counts.push({ operation, verdict, count });
      return count;
    };
    this.values = system.summary?.({ ...run, countEnded }) ?? {};
  }

  /** The values that have changed, because the window's operations have gone on. @param later of the same window. */
  recount(later: Run): Values {
    const { metrics } = this.system;
    // The judge may find an anomaly of an operation at any later time.
    const countsAnomalies = (name: string) => metrics[name]?.countsFor !== undefined;
    const hasNews = later.judged !== this.run.judged && Object.keys(this.values).some(countsAnomalies);
    const latest = hasNews ? Object.entries(this.system.summary?.(later) ?? {}) : [];
    return {
      ...this.findChanges(later.countEnded),
      ...Object.fromEntries(latest.filter(([name]) => countsAnomalies(name))),
    };
  }

  /** Whether further results of this kind of operation can change the metric. */
  dependsOn(metric: string, kind: string, plural: string): boolean {
    if (this.system.metrics[metric]?.countsFor?.startsWith(`${plural} `)) return true;
    const dependents = this.dependents.get(kind) ?? this.listDependents(kind);
    this.dependents.set(kind, dependents);
    return dependents.includes(metric);
  }

  private listDependents(kind: string): readonly string[] {
    // One more result, with each verdict or with none: together, these change any count and any share.
    const countOneMore = (perVerdict: number) => (operation: string, verdict?: string) =>
      this.countAtEnd(operation, verdict) + (operation !== kind ? 0 : verdict === undefined ? 1 : perVerdict);
    return [0, 1].flatMap((perVerdict) => Object.keys(this.findChanges(countOneMore(perVerdict))));
  }

  private countAtEnd(operation: string, verdict?: string): number {
    return this.counts.find((each) => each.operation === operation && each.verdict === verdict)?.count ?? 0;
  }

  /** A throughput counts operations where they end. */
  private findChanges(countEnded: Run['countEnded']): Values {
    if (this.counts.every(({ operation, verdict, count }) => countEnded(operation, verdict) === count)) return {};
    // The world has moved on, so only a comparison of two new evaluations shows what the counts change.
    const before = this.evaluate((operation, verdict) => this.countAtEnd(operation, verdict));
    const changed = Object.entries(this.evaluate(countEnded)).filter(
      ([name, value]) => !Object.is(value, before[name]) && this.system.metrics[name]?.isThroughput !== true,
    );
    return Object.fromEntries(changed);
  }

  private evaluate(countEnded: Run['countEnded']): Values {
    const world = Object.create(this.run.world, { nowUs: { value: this.nowUs } });
    return this.system.summary?.({ ...this.run, world, countEnded }) ?? {};
  }
}
