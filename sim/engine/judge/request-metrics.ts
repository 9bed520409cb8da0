import { ContractViolationError } from '../../contract/contract-violation.ts';
import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { Judgement } from '../../contract/world.ts';
import { asksForMetric } from '../../scenario/measured.ts';
import { EnginePart } from '../part.ts';
import type { EndedRecord } from './history.ts';

/**
 * The system's metrics that have a value for each request. This is no observer, because the values
 * become part of the operation's record, which properties read. They do not enter the fingerprint.
 */
export class RequestMetrics<P extends ProtocolTypes> extends EnginePart<P> {
  private readonly asked = Object.keys(this.engine.plan.system.perRequest ?? {}).filter((name) =>
    asksForMetric(this.engine.plan, name),
  );
  /** For `History`. Null if the scenario names no such metric. */
  readonly meter = this.asked.length === 0 ? null : this.addMeasures.bind(this);

  private addMeasures(record: EndedRecord<ProtocolTypes>): Judgement['measures'] {
    const measures = { ...record.judgement.measures };
    for (const name of this.asked) {
      const value = this.measure(name, record);
      if (value !== undefined) measures[name] = value;
    }
    return measures;
  }

  /** The value of a metric for an operation that has just ended; undefined if it has none. */
  measure(name: string, record: EndedRecord<ProtocolTypes>): number | undefined {
    const { plan, world, judgeState } = this.engine;
    const metric = plan.system.perRequest?.[name];
    if (!metric?.operations.includes(record.operation.kind)) return undefined;
    const isUnreachable = (address: Address) => !this.canConnect(record.issuer, address);
    const value = metric.value(record, { world, judged: judgeState, isUnreachable });
    return isSample(value, name) ? value : undefined;
  }

  canConnect(client: Address, server: Address): boolean {
    const { network, members, processes, natFilter } = this.engine;
    if (processes[server].status !== 'up') return false;
    if (members.shareHost(client, server)) return true;
    const delivers = (from: Address, to: Address) => !network.isCut(from, to) && network.meanLoss(from, to) < 1;
    return delivers(client, server) && delivers(server, client) && natFilter.admitsRequest(client, server);
  }
}

/**
 * False for a formula's "no value".
 * @throws ContractViolationError for an infinite value. The boundary leaves those of a user's system out.
 */
export function isSample(value: number | undefined, metric: string): value is number {
  if (value === undefined || Number.isNaN(value)) return false;
  if (Number.isFinite(value)) return true;
  throw new ContractViolationError('valid results', `the metric "${metric}" is ${value}, expected a finite number`);
}
