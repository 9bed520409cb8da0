/** Calls a property once more, on a world that notes what the property reads. */
import { indices, mapValues } from '../../base/collections.ts';
import type { ResultSelection } from '../../contract/names.ts';
import { checkProperty } from '../../contract/violation.ts';
import type { OperationRecord, ProcessView, World } from '../../contract/world.ts';
import { createResultWindow, type ResultWindow } from '../../engine/judge/reader.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { rememberFor } from './remember.ts';

/** Limits the cost. So many operations of each kind, with each kind of outcome, show what a check reads. */
const MAX_ALIKE = 50;

/** How the world of a trace differs from the real one. */
export interface Pretence extends Partial<Pick<World, 'nowUs' | 'alive'>> {
  /** All operations seem to be of this kind. */
  readonly operationKind?: string;
}

export interface Trace {
  readonly reads: Reads;
  /** Also false if the check has thrown. */
  readonly holds: boolean;
}

/** What the system's property with this name reads in the present state. */
export function traceReads(name: string, simulation: Simulation): Trace {
  return rememberFor(simulation, `reads of ${name}`, () => traceWith({}, name, simulation));
}

export function traceWith({ operationKind, ...changes }: Pretence, name: string, simulation: Simulation): Trace {
  const reads = new Reads();
  const resultsFromUs = findResultWindow(name, simulation).fromUs();
  const world = reads.watch('world', { ...watchWorld(simulation, reads, operationKind), resultsFromUs, ...changes });
  const property = simulation.plan.system.properties[name];
  try {
    return { reads, holds: checkProperty(property, world, reads.watch('judgeState', simulation.judged)) === null };
  } catch {
    // The run has reported the errors of real checks. This one sees only some operations.
    return { reads, holds: false };
  }
}

export function findResultWindow(name: string, simulation: Simulation): ResultWindow {
  const { expect } = simulation.plan;
  const requirements = expect.flatMap(({ subject, requirement }) => (subject.name === name ? requirement : []));
  return createResultWindow(requirements, simulation);
}

function watchWorld({ world, plan }: Simulation, reads: Reads, operationKind: string | undefined): World {
  const watchProcess = (process: ProcessView) => {
    const { address, name, role, host, status, incarnation, boot, startedAtUs, stoppedAtUs } = process;
    const { isSaving = false, isLeaving = false } = process;
    const view = { address, name, role, host, status, incarnation, boot, startedAtUs, stoppedAtUs };
    return reads.watch('process', { ...view, isSaving, isLeaving, state: reads.watch('state', process.state) });
  };
  // The outcomes of built-in systems contain no tables.
  const watchParts = <T extends object>(outcome: T) =>
    mapValues(outcome as Record<string, unknown>, (part, key) => reads.watch(`outcome.${key}`, part)) as T;
  const watchOutcome = (outcome: OperationRecord['outcome']) =>
    reads.watch('outcome', outcome && plan.system.isBuiltIn ? watchParts(outcome) : outcome);
  const watchRecord = (record: OperationRecord) => {
    const operation = reads.watch('operation', { ...record.operation, kind: operationKind ?? record.operation.kind });
    const judgement = record.judgement && { ...record.judgement };
    return reads.watch('record', { ...record, operation, judgement, outcome: watchOutcome(record.outcome) });
  };
  const { nowUs, seed, size } = world;
  let ended: readonly OperationRecord[] | undefined;
  return {
    nowUs,
    seed,
    size,
    config: reads.watch('config', world.config),
    process: (address) => watchProcess(world.process(address)),
    named: (name) => {
      const process = world.named(name);
      if (process === undefined) reads.paths.add('unknown name');
      return process && watchProcess(process);
    },
    alive: (address) => world.alive(address),
    reachable: (from, to) => world.reachable(from, to),
    inFlight: () => world.inFlight(),
    pending: () => takeLatest(world.pending()).map(watchRecord),
    ended: () => {
      ended ??= takeLatest(world.ended()).map(watchRecord);
      return [...ended];
    },
    listLive: () => indices(size).filter((address) => world.alive(address)),
    recall: (property) => world.recall?.(property),
    noteSelection: (selection) => void reads.selections.push(selection),
    logicalSpan: () => null,
    system: plan.system,
  };
}

function takeLatest(records: readonly OperationRecord[]): readonly OperationRecord[] {
  const groups = Map.groupBy(records, ({ operation, outcome }) => `${operation.kind} ${outcome?.kind}`);
  const kept = new Set([...groups.values()].flatMap((alike) => alike.slice(-MAX_ALIKE)));
  return records.filter((record) => kept.has(record));
}

export interface MissingRead {
  /** Such as `state` or `outcome.route`. */
  readonly owner: string;
  readonly field: string;
  readonly holder: object;
}

export class Reads {
  /** The fields that exist, such as `state.term`; also `unknown name` if `world.named` has found no process. */
  readonly paths = new Set<string>();
  /** The calls of `resultsOf`. */
  readonly selections: ResultSelection[] = [];
  readonly missing = new Map<string, MissingRead>();

  /** Only its own fields are watched: deeper objects are often tables, in which keys may be absent. */
  watch<T>(owner: string, value: T): T {
    if (!isRecord(value)) return value;
    return new Proxy(value, {
      get: (holder, field) => {
        // `JSON.stringify` asks each object for `toJSON`.
        if (typeof field !== 'string' || field === 'toJSON') return Reflect.get(holder, field);
        if (field in holder) this.paths.add(`${owner}.${field}`);
        else this.missing.set(`${owner}.${field}`, { owner, field, holder });
        return Reflect.get(holder, field);
      },
    });
  }
}

export function isRecord(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
