/** Evaluates the metrics that have a value for each request. They are not part of the fingerprint. */

import { isCorrected } from '../../contract/corrections.ts';
import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import { asksForMetric } from '../../scenario/measured.ts';
import { callSystem } from '../contract-violation.ts';
import type { Engine } from '../engine.ts';
import type { History } from './history.ts';

/** Null if the scenario names no such metric. */
export function createRequestMeter<P extends ProtocolTypes>(engine: Engine<P>): History<P>['meter'] {
  const { plan } = engine;
  const asked = Object.entries(plan.system.perRequest ?? {}).filter(([name]) => asksForMetric(plan, name));
  if (asked.length === 0) return null;
  return (record) => {
    const measures = { ...record.judgement.measures };
    const isUnreachable = (address: Address) =>
      isCorrected(plan, 'hitsAreReachable') && !canConnect(engine, record.issuer, address);
    const sample = { world: engine.world, judged: engine.judgeState, isUnreachable };
    for (const [name, metric] of asked) {
      if (!metric.operations.includes(record.operation.kind)) continue;
      callSystem(`the metric "${name}"`, () => {
        const value = metric.value(record, sample);
        if (value === undefined || Number.isNaN(value)) return;
        if (!Number.isFinite(value)) throw new RangeError(`its value is ${value}, not a finite number`);
        measures[name] = value;
      });
    }
    return measures;
  };
}

function canConnect<P extends ProtocolTypes>(engine: Engine<P>, client: Address, server: Address): boolean {
  const { network, members, processes, nowUs } = engine;
  if (processes[server].status !== 'up') return false;
  if (members.shareHost(client, server)) return true;
  const delivers = (from: Address, to: Address) => !network.isCut(from, to) && network.meanLoss(from, to) < 1;
  return delivers(client, server) && delivers(server, client) && network.path.passesNat(client, server, null, nowUs);
}
