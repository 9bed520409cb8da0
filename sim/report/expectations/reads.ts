/** Calls a property once more, on a world that notes what the property reads. */
import { indices } from '../../base/collections.ts';
import type { ResultSelection } from '../../contract/names.ts';
import type { HelperCall } from '../../contract/property.ts';
import { isCalledByLibrary } from '../../contract/stack-frames.ts';
import { checkProperty } from '../../contract/violation.ts';
import type { OperationRecord, ProcessView, World } from '../../contract/world.ts';
import { createResultWindow, type ResultWindow } from '../../engine/judge/reader.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { rememberFor } from './remember.ts';

/** Limits the cost. So many operations of each kind, with each kind of outcome, show what a check reads. */
const MAX_ALIKE = 50;

/** How the world of a trace differs from the real one. States and results never do. */
export interface WorldOverrides {
  readonly nowUs?: number;
  /** All operations seem to be of this kind. */
  readonly operationKind?: string;
  /** The helper that gets this function seems to find a problem. */
  readonly finder?: HelperCall['problemOf'];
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

export function traceWith(overrides: WorldOverrides, name: string, simulation: Simulation): Trace {
  const reads = new Reads();
  const resultsFromUs = findResultWindow(name, simulation).fromUs();
  const world = reads.watch('world', { ...watchWorld(simulation, reads, overrides), resultsFromUs });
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

function watchWorld({ world, plan }: Simulation, reads: Reads, overrides: WorldOverrides): World {
  const watchProcess = (process: ProcessView) => {
    const { address, name, role, host, status, incarnation, state, boot, startedAtUs, stoppedAtUs } = process;
    const { isSaving = false, isLeaving = false } = process;
    const view = { address, name, role, host, status, incarnation, state, boot, startedAtUs, stoppedAtUs };
    return reads.watch('process', { ...view, isSaving, isLeaving });
  };
  const { nowUs = world.nowUs, operationKind: kind, finder } = overrides;
  const copy = (records: readonly OperationRecord[]) =>
    takeLatest(records).map((each) => ({
      ...each,
      operation: { ...each.operation, kind: kind ?? each.operation.kind },
    }));
  let ended: readonly OperationRecord[] | undefined;
  return {
    nowUs,
    seed: world.seed,
    size: world.size,
    config: world.config,
    process: (address) => watchProcess(world.process(address)),
    named: (name) => {
      const process = world.named(name);
      if (process === undefined) reads.paths.add('unknown name');
      return process && watchProcess(process);
    },
    alive: (address) => world.alive(address),
    reachable: (from, to) => world.reachable(from, to),
    inFlight: () => world.inFlight(),
    pending: () => reads.watch('records', copy(world.pending())),
    ended: () => {
      ended ??= copy(world.ended());
      return reads.watch('records', [...ended]);
    },
    listLive: () => indices(world.size).filter((address) => world.alive(address)),
    recall: (property) => world.recall?.(property),
    noteSelection: (selection) => void reads.selections.push(selection),
    noteRole: (role) => void reads.roles.add(role),
    noteFinding(problemOf, found) {
      // Each call of the check makes its inner functions anew, so only their text identifies them.
      const text = String(problemOf);
      if (!reads.calls.get(text)?.found) reads.calls.set(text, { problemOf, found: found !== null });
      return finder && text === String(finder) ? { message: '', processes: [] } : null;
    },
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

/** The paths of these parts begin anew: `state.term`, and not `process.state.term`. */
const ROOTS = /^(?:world\.(config)|process\.(state)|record\.(operation|outcome)|(record)s\[\])$/;

export class Reads {
  /** The fields that exist, such as `state.log[].term`; also `unknown name`, and `empty filter` for operations. */
  readonly paths = new Set<string>();
  readonly missing = new Map<string, MissingRead>();
  /** What the check has given to the helpers. */
  readonly selections: ResultSelection[] = [];
  readonly roles = new Set<string>();
  readonly calls = new Map<string, HelperCall>();
  /** An object has one proxy, because a check may compare identities. */
  private readonly proxies = new Map<unknown, unknown>();

  watch<T>(owner: string, value: T): T {
    if (!isWatched(value) || owner === 'world.system') return value;
    // The proxy of a frozen object could not give further proxies.
    const create = () =>
      new Proxy(Object.assign(Array.isArray(value) ? [] : Object.create(Object.getPrototypeOf(value)), value), { get });
    const get = (holder: object, field: string | symbol, proxy: unknown[]): unknown => {
      const part = Reflect.get(holder, field);
      // `JSON.stringify` asks each object for `toJSON`.
      if (typeof field !== 'string' || field === 'toJSON') return part;
      if (owner === 'records' && field === 'filter')
        return (...args: [() => boolean]) => this.note(part.apply(proxy, args));
      const isKey = /^([\d-]|null$|undefined$|NaN$)/.test(field) || (/[.[]/.test(owner) && /[^a-z]/i.test(field));
      const path = isKey ? `${owner}[]` : `${owner}.${field}`;
      if (field in holder) this.paths.add(path);
      // A matcher asks each object for fields such as `nodeType`.
      else if (!isKey && !this.missing.has(path) && !isCalledByLibrary(new Error()))
        this.missing.set(path, { owner, field, holder });
      return this.watch(path.replace(ROOTS, '$1$2$3$4'), part);
    };
    if (!this.proxies.has(value)) this.proxies.set(value, create());
    return this.proxies.get(value) as T;
  }

  private note(selected: readonly unknown[]) {
    if (selected.length === 0) this.paths.add('empty filter');
    return selected;
  }
}

/** The methods of a Map, a Set or a typed array refuse a proxy. */
export const isWatched = (value: unknown) => Array.isArray(value) || (isRecord(value) && !(Symbol.iterator in value));

export function isRecord(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
