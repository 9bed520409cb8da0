/**
 * Throughput, utilization and queueing delay. A result counts when it ends: counted by their starts,
 * the results of an overloaded system would seem to keep up. The cool-down has no load, so it does
 * not count.
 */
import { sumOf } from '../../base/collections.ts';
import { SECOND } from '../../base/time.ts';
import { findMetric, QUEUEING_DELAY, UTILIZATION } from '../../contract/metric-table.ts';
import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import { activeEndUs } from '../../scenario/cool-down.ts';
import { listAskedThroughputs } from '../../scenario/measured.ts';
import type { Plan } from '../../scenario/plan.ts';
import { EnginePart, type SnapshotOf } from '../part.ts';
import { NO_TOTALS, type Server, type ServerTotals } from '../processes/processing.ts';
import type { EndedRecord } from './history.ts';
import type { TrafficReading } from './traffic.ts';

export interface LoadTotals {
  readonly atUs: number;
  /** The results with a good verdict, by operation. */
  readonly good: ReadonlyMap<string, number>;
  readonly servers: ReadonlyMap<Address, ServerTotals>;
}

export const NO_LOAD: LoadTotals = { atUs: 0, good: new Map(), servers: new Map() };

/** Each metric of a server is the ratio of two of its totals. */
const RATIOS = [
  [UTILIZATION, 'busyUs', 'upUs'],
  [QUEUEING_DELAY, 'waitedUs', 'served'],
] as const;

export class Load<P extends ProtocolTypes> extends EnginePart<P> {
  private readonly plan = this.engine.plan as unknown as Plan;
  private readonly endUs = activeEndUs(this.plan);
  private readonly throughputs = listAskedThroughputs(this.plan);
  private good = new Map<string, number>();

  onEnd({ operation: { kind }, judgement, endUs }: EndedRecord<P>): void {
    if (this.throughputs.length > 0 && endUs <= this.endUs && this.plan.system.judge.verdicts[judgement.verdict]?.good)
      this.good.set(kind, (this.good.get(kind) ?? 0) + 1);
  }

  readTotals(): LoadTotals {
    const { nowUs, processing } = this.engine;
    return { atUs: Math.min(nowUs, this.endUs), good: new Map(this.good), servers: processing.read() };
  }

  readThroughputs(before: LoadTotals): Record<string, number> {
    const us = Math.min(this.engine.nowUs, this.endUs) - before.atUs;
    const count = (operation: string) => (this.good.get(operation) ?? 0) - (before.good.get(operation) ?? 0);
    return Object.fromEntries(this.throughputs.map(({ name, operation }) => [name, (count(operation) * SECOND) / us]));
  }

  /** The servers, with their totals since `before`. */
  readServers(before: LoadTotals): ReadonlyMap<Address, Server> {
    const servers = this.engine.processing.read();
    for (const [address, server] of servers)
      for (const key of Object.keys(NO_TOTALS) as (keyof ServerTotals)[])
        server[key] -= before.servers.get(address)?.[key] ?? 0;
    return servers;
  }

  readPerNode(before: LoadTotals): TrafficReading {
    const reading: TrafficReading = { perNode: {}, means: {} };
    const all = [...this.readServers(before).values()];
    for (const [name, part, whole] of RATIOS) {
      const servers = all.filter((server) => server[whole] > 0);
      if (servers.length === 0 || findMetric(this.plan.system, name)?.kind !== 'server') continue;
      reading.perNode[name] = servers.map((server) => server[part] / server[whole]);
      reading.means[name] = sumOf(servers, (server) => server[part]) / sumOf(servers, (server) => server[whole]);
    }
    return reading;
  }

  snapshot() {
    return [...this.good];
  }

  restore(good: SnapshotOf<Load<P>>): void {
    this.good = new Map(good);
  }
}
