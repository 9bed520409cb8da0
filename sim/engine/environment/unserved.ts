import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { OperationSpec } from '../../contract/system.ts';
import type { Selector, WorkloadPlan } from '../../scenario/plan.ts';
import type { SnapshotOf } from '../part.ts';
import { EnginePart } from '../part.ts';
import { CLOSED, ProcessCursor, type ProcessRecord } from '../processes/process-record.ts';
import { matches } from '../processes/selection.ts';
import { pickAmong } from './sampling.ts';

/**
 * Counts requests that no process accepted.
 *
 * A workload only picks processes that can serve a request. But every participant has clients, even
 * if its process has not joined yet or has exited on its own. So each request starts at a random
 * participant: if its process cannot serve it, it counts as unserved, and another participant is
 * drawn, until one can. These draws have their own stream, so they do not change the run.
 */
export class Unserved<P extends ProtocolTypes> extends EnginePart<P> {
  private readonly plan = this.engine.plan;
  private readonly random = this.engine.streams.named('unserved');
  private readonly cursor = new ProcessCursor(this.engine.table);
  private counts: Record<string, number> = {};

  /**
   * Called when a process accepts a request of this workload. Counts the unserved ones before it.
   */
  beforeTaken(workload: WorkloadPlan, issuers: Selector): void {
    const { users, issuable } = this.plan.system.operations[workload.operation];
    if (users === undefined || workload.perNode) return;
    const { members } = this.engine;
    const isClient = (address: Address) => users(this.cursor.at(address)) && matches(this.cursor, issuers, members);
    for (;;) {
      const address = pickAmong(members.live, this.random, isClient, members.selfExited);
      if (address === null) return;
      if (members.table.gates[address] !== CLOSED && issuable?.(this.cursor.at(address)) !== false) return;
      this.add(workload.operation, 1);
    }
  }

  /** Called when no process can accept a request. @returns false if no client had one. */
  noneTakes(workload: WorkloadPlan, issuers: Selector, asked: ProcessRecord<P> | null): boolean {
    const spec = this.plan.system.operations[workload.operation];
    if (!(asked === null ? this.hasUsers(spec, issuers) : spec.users?.(asked))) return false;
    this.add(workload.operation, 1);
    this.engine.measurements.progress?.onUnserved(workload.operation, this.mayBeStoppedByFaults(issuers));
    return true;
  }

  /** If faults have stopped all these processes, no protocol could serve a request. */
  private mayBeStoppedByFaults(issuers: Selector): boolean {
    const { members, processes, lastDisturbanceUs } = this.engine;
    const isIssuer = (address: Address) => matches(processes[address], issuers, members);
    return lastDisturbanceUs !== null && !members.live.some(isIssuer) && !members.selfExited.some(isIssuer);
  }

  /** Without `users`, processes that cannot be asked now may just be busy. */
  private hasUsers(spec: OperationSpec<P>, issuers: Selector): boolean {
    const { live, processes } = this.engine.members;
    return (
      spec.users !== undefined || !live.some((address) => matches(processes[address], issuers, this.engine.members))
    );
  }

  add(operation: string, count: number): void {
    if (this.engine.nowUs >= this.plan.measureFromUs) {
      this.counts[operation] = (this.counts[operation] ?? 0) + count;
    }
  }

  /** By operation. */
  total(selectors: readonly Selector[]): Readonly<Record<string, number>> {
    const total = { ...this.counts };
    this.plan.workload.forEach((workload, index) => {
      const count = workload.perNode ? this.countForSelfExited(workload, selectors[index]) : 0;
      if (count > 0) total[workload.operation] = (total[workload.operation] ?? 0) + count;
    });
    return total;
  }

  /** The requests that the clients of self-exited processes would have made since the exit. */
  private countForSelfExited(workload: WorkloadPlan, issuers: Selector): number {
    const { members, processes, nowUs } = this.engine;
    const { arrivals, fromUs, untilUs, operation } = workload;
    const { users } = this.plan.system.operations[operation];
    const everyUs = arrivals.kind === 'rate' ? 1e6 / arrivals.perSecond : arrivals.us;
    return members.selfExited
      .map((address) => processes[address])
      .filter((process) => users?.(process) && matches(process, issuers, this.engine.members))
      .map(({ stoppedAtUs }) => Math.max(stoppedAtUs ?? 0, fromUs, this.plan.measureFromUs))
      .reduce((count, sinceUs) => count + Math.max(0, Math.floor((Math.min(nowUs, untilUs) - sinceUs) / everyUs)), 0);
  }

  snapshot() {
    return { counts: { ...this.counts }, random: this.random.snapshot() };
  }

  restore({ counts, random }: SnapshotOf<Unserved<P>>): void {
    this.counts = { ...counts };
    this.random.restore(random);
  }
}
