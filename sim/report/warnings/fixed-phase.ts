/**
 * A fault at a fixed time meets timers with a fixed phase at the same point in every run. The confidence
 * interval of a study is then narrow, but may surround the best or the worst case.
 */
import type { Symptom } from '../../contract/advice.ts';
import { listMetrics, type Metric } from '../../contract/metric-table.ts';
import { FAULTS, stopsProcess } from '../../faults/kinds.ts';
import type { Plan } from '../../scenario/plan.ts';
import type { AssessedRun } from './run.ts';

/** The workload and the periods decide these kinds of metrics. A late detection can change any other. */
const UNAFFECTED: readonly Metric['kind'][] = ['traffic', 'server', 'begun', 'judged'];

export function findFixedPhase({ simulation: { plan, world }, statistics }: AssessedRun): readonly Symptom[] {
  const waitsByRole = plan.system.fixedPhase?.(plan.config) ?? null;
  const outages = listTimedOutages(plan);
  if (waitsByRole === null || outages.length === 0) return [];
  const processes = Array.from({ length: world.size }, (_, address) => world.process(address));
  const waits = processes.flatMap(({ role, stoppedAtUs }) => (stoppedAtUs === null ? [] : (waitsByRole[role] ?? [])));
  // A crashed process refuses requests at once. In any other outage they time out, until a detector has noticed it.
  const affectsAll = waits.includes(true) || !outages.every(stopsProcess);
  const begun = statistics.operations.flatMap((each) => (each.begun > 0 ? each.operation : []));
  const metrics = listMetrics(plan.system)
    .filter(
      ({ kind, operation }) => !UNAFFECTED.includes(kind) && (operation === undefined || begun.includes(operation)),
    )
    .filter(({ watches }) => affectsAll || (watches !== undefined && waits.includes(watches)))
    .map(({ name }) => name);
  if (metrics.length === 0) return [];
  const evidence =
    'The servers check at the same times with every seed, and a fault has a fixed time. So all runs may measure the best case, or all the worst.';
  return [{ subject: '', evidence, remedy: { 'config.phase': 'random' }, metrics }];
}

/** The kinds of the outages whose times no seed changes. One that begins with the run is a part of its setup. */
function listTimedOutages({ actions, faultRates }: Plan): readonly string[] {
  const timed = [
    ...actions.filter(({ atUs }) => atUs > 0),
    ...faultRates.filter(({ everyUs }) => everyUs !== undefined),
  ];
  return timed.map(({ action }) => action.kind).filter((kind) => FAULTS[kind]?.outage !== undefined);
}
