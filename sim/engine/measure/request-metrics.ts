/** Evaluates the metrics that have a value for each request. They are not part of the fingerprint. */
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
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
    const sample = { world: engine.world, judged: engine.judgeState };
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
