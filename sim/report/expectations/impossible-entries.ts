/**
 * If an entry of `script` or `faults` could not be carried out, the run is not the one that its author
 * meant. An entry that was only needless, such as the restart of a running process, does no harm.
 */
import { findCounted, findMetric } from '../../contract/metric-table.ts';
import type { FaultTally } from '../../engine/environment/fault-tally.ts';
import type { FaultRate, Plan, TimedAction } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { OperationsReport } from '../metrics/operations.ts';
import type { MissingEvidence } from './missing-evidence.ts';

export interface EntryOutcome {
  /** The kind of the fault, or the name of the operation. */
  readonly kind: string;
  readonly hasChanged: boolean;
  /** Null unless the entry was impossible, wholly or in part. */
  readonly missing: MissingEvidence | null;
}

/** The entries that were due so far, without injections by hand: their author saw what they did. */
export function listEntryOutcomes(
  simulation: Simulation,
  operations: readonly OperationsReport[],
): readonly EntryOutcome[] {
  const { plan, faults } = simulation;
  const outcomes = [...plan.actions, ...plan.faultRates].flatMap((entry, index) => {
    const tally = faults[index];
    if (tally.struck === 0 || ('afterEvent' in entry && entry.afterEvent !== null)) return [];
    const { action } = entry;
    const missing = findSharedHost(tally, simulation) ?? findObstacle(entry, tally, plan, operations);
    return { kind: action.kind === 'operation' ? action.name : action.kind, hasChanged: tally.changed > 0, missing };
  });
  return [...outcomes, ...listChurnOutcomes(simulation)];
}

/** Churn that has added some processes, but fewer than it should, gets a warning. */
function listChurnOutcomes({ plan, churn, world }: Simulation): readonly EntryOutcome[] {
  return churn.flatMap(({ joins, returns, notJoined }): EntryOutcome | readonly [] => {
    if (joins + returns > 0) return { kind: 'churn', hasChanged: true, missing: null };
    const why = notJoined > 0 ? plan.system.membership.whyFull?.(world) : null;
    if (!why) return [];
    const reason = `no process could join under churn: ${why}`;
    const remedy = 'Leave more room, or set `sessions.return: true`.';
    return { kind: 'churn', hasChanged: false, missing: { cause: 'impossible entry', reason, remedy } };
  });
}

function findSharedHost(tally: FaultTally, { world }: Simulation): MissingEvidence | null {
  if (tally.spared === undefined || tally.changed > 0) return null;
  const [from, to] = tally.spared.map((address) => world.process(address));
  return toImpossible(tally, `${from.name} and ${to.name} share the host ${from.host}`, 'Give each its own host.');
}

const REMEDY = 'Change the entry or its time, or remove it.';

function findObstacle(
  entry: TimedAction | FaultRate,
  tally: FaultTally,
  plan: Plan,
  operations: readonly OperationsReport[],
): MissingEvidence | null {
  const { action } = entry;
  const { obstacle, changed } = tally;
  if (obstacle === undefined) return null;
  if (action.kind === 'join' || action.kind === 'scale') return toImpossible(tally, obstacle.why, REMEDY);
  // A fault at random times may find no victim by chance, just as it may never strike.
  const isRandom = 'perSecond' in entry && entry.everyUs === undefined;
  if (changed > 0 || isRandom) return null;
  if (action.kind !== 'operation') return toImpossible(tally, obstacle.why, REMEDY);
  if (obstacle.isUnserved && countsUnserved(action.name, plan)) return null;
  // A refusal is the system's own behaviour. It spoils the run only if no other such operation began.
  const hasOthers = operations.some(({ operation, begun, warmUp }) => operation === action.name && (begun || warmUp));
  return obstacle.isRefusal && hasOthers ? null : toImpossible(tally, obstacle.why, REMEDY);
}

/** Whether an unserved request of this operation counts in some bound. */
function countsUnserved(operation: string, { expect, system }: Plan): boolean {
  return expect.some(({ subject }) => {
    const name = subject.kind === 'metric' ? findMetric(system, subject.name)?.name : undefined;
    if (name === undefined) return false;
    const counted = system.perRequest?.[name]?.operations ?? [findCounted(system, name)?.operation];
    return counted.includes(operation) || system.metrics[name]?.countsTrials !== undefined;
  });
}

function toImpossible({ label, changed }: FaultTally, why: string, remedy: string): MissingEvidence {
  const reason = `"${label}" was ${changed > 0 ? 'carried out only in part' : 'not carried out'}: ${why}`;
  return { cause: 'impossible entry', reason, remedy };
}
