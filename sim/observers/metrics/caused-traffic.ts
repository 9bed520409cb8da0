/**
 * Counts datagrams by the time of their cause, for a metric with `traffic`. An update may be sent long
 * after the window in which it was made, and its messages still belong to that window.
 */
import { firstIndex, sumOf } from '../../base/collections.ts';
import type { Effect } from '../../contract/effect.ts';
import type { MessageTable } from '../../contract/messages.ts';
import type { Address, Kinded, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { Observer } from '../../engine/observer.ts';
import { listWindows, measuredTime } from '../../scenario/measured.ts';
import type { TimeWindow } from '../../scenario/plan.ts';
import { RunReader, type SnapshotOf } from '../part.ts';

/** A share of a message is a multiple of one in this many. Sums are then exact, however windows divide them. */
const GRAINS = 0x100_0000;

export class CausedTraffic<P extends ProtocolTypes> extends RunReader<P> implements Observer<P> {
  private readonly traffic = Object.values(this.run.plan.system.metrics).find(({ traffic }) => traffic)?.traffic;
  private readonly messages = (this.run.plan.system.messages ?? {}) as MessageTable;
  readonly isNeeded = this.traffic !== undefined;
  /** The times after 0 at which a window begins or ends, in order. */
  private edgesUs = this.listEdgesUs();
  /** The messages with a cause before the first edge, between two edges, and after the last one. */
  private counts = [0, ...this.edgesUs.map(() => 0)];

  private listEdgesUs(): readonly number[] {
    const { plan } = this.run;
    const windows = this.isNeeded ? [measuredTime(plan), ...listWindows(plan)] : [];
    const edgesUs = new Set(windows.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]));
    return [...edgesUs].filter((us) => us > 0 && us < Infinity).sort((a, b) => a - b);
  }

  /** A message with several causes counts for each of them in part. */
  beforeEffect(_address: Address, { kind, value }: Effect<P>): void {
    if (kind !== 'send') return;
    const { traffic, run, counts } = this;
    const message = value as Kinded;
    if (traffic === undefined || this.messages[message.kind]?.purpose !== traffic.purpose) return;
    const now = this.findPeriod(run.nowUs);
    const causesUs = now === 0 ? [] : traffic.listCausesUs(message, { world: run.world, judged: run.judgeState });
    if (causesUs.length === 0) counts[now]++;
    for (const [index, us] of causesUs.entries()) {
      const grains = Math.floor((GRAINS + index) / causesUs.length);
      counts[this.findPeriod(us)] += grains / GRAINS;
    }
  }

  /** The run may be played out, and what is caused then is not a part of it. */
  onEnd(): void {
    const period = this.findPeriod(this.run.nowUs);
    this.edgesUs = this.edgesUs.toSpliced(period, 0, this.run.nowUs + 1);
    this.counts.splice(period + 1, 0, 0);
  }

  /** @param window one of the plan's windows, or the part of it until the end of the run. */
  count({ fromUs, untilUs }: TimeWindow): number {
    return sumOf(this.counts.slice(this.findPeriod(fromUs), this.findPeriod(untilUs - 1) + 1), Number);
  }

  private findPeriod(us: number): number {
    return firstIndex(this.edgesUs.length, (index) => this.edgesUs[index] > us);
  }

  snapshot() {
    return { edgesUs: this.edgesUs, counts: this.counts.slice() };
  }

  restore({ edgesUs, counts }: SnapshotOf<CausedTraffic<P>>): void {
    this.edgesUs = edgesUs;
    this.counts = counts.slice();
  }
}
