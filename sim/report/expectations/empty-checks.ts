/**
 * Finds a user's property that was never false because it looked at nothing. In general that cannot
 * be decided, so each rule here looks for one common mistake, and is silent in doubt.
 */

import { MILLISECOND } from '../../base/time.ts';
import { allProcesses } from '../../contract/helpers.ts';
import { listOperationNames } from '../../contract/names.ts';
import type { HelperCall } from '../../contract/property.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { type MissingEvidence, missingOperations } from './missing-evidence.ts';
import { findResultWindow, isWatched, type Trace, traceReads, traceWith } from './reads.ts';
import { type Compared, listWrongKinds } from './selections.ts';

export function findEmptyCheck(name: string, simulation: Simulation): MissingEvidence | null {
  const { system } = simulation.plan;
  const { syntax, origin } = system.properties[name];
  // A system's own properties serve many scenarios, each of which needs only a part of them. An added one serves this test.
  const isAdded = origin === 'test' || simulation.plan.code !== 'own';
  const { selections, calls, roles } = traceReads(name, simulation).reads;
  const compared: Compared = (field) => (isAdded && syntax?.listCompared(field, [...calls.values()])) || [];
  const paths = traceEmptyCheck(name, simulation);
  const empty = selections.find(({ hasResults }) => !hasResults);
  if (empty !== undefined && (isAdded || paths !== null)) {
    const when = findResultWindow(name, simulation).isAfterDeadline ? ' after the deadline' : '';
    return missingOperations(`it selects the operation "${empty.operation}", which had no result${when}`);
  }
  const [wrongKind] = listWrongKinds(selections, compared, simulation);
  if (wrongKind !== undefined) return toMistake(wrongKind, 'Correct the name.');
  if (paths === null) return null;
  const absent = findAbsentOperation(name, paths, simulation);
  return absent ?? (isAdded ? explainEmpty(paths, [...roles], compared, simulation) : null);
}

/** A part of the check that cannot fail, even if another part can. */
export function findDroppedVerdict(name: string, simulation: Simulation): MissingEvidence | null {
  const { syntax } = simulation.plan.system.properties[name];
  const calls = [...traceReads(name, simulation).reads.calls.values()];
  if (syntax?.dropsVerdict(calls)) return toMistake('its function has no "return"', 'Return the verdict.');
  // The statement may call a helper of the user that throws, so a call of the check must confirm the syntax.
  const isDropped = (call: HelperCall) =>
    syntax?.mayDropFinding(call) && traceWith({ finder: call.problemOf }, name, simulation).holds;
  if (!calls.some(isDropped)) return null;
  return toMistake('it has no "return" for what eachLive finds', 'Return that, and join several calls with "??".');
}

const toMistake = (reason: string, remedy: string): MissingEvidence => ({ cause: 'mistake', reason, remedy });

/** An operation that has not occurred, and at whose results the check would have looked. */
function findAbsentOperation(name: string, paths: ReadonlySet<string>, simulation: Simulation): MissingEvidence | null {
  if (!paths.has('world.ended')) return null;
  const ended = new Set(simulation.world.ended().map(({ operation }) => operation.kind));
  if (ended.size === 0) return paths.has('world.pending') ? null : missingOperations('no operation has ended');
  const absent = listOperationNames(simulation.plan.system)
    .filter((kind) => !ended.has(kind))
    .find((operationKind) => hasEvidence(traceWith({ operationKind }, name, simulation)));
  return absent === undefined ? null : missingOperations(`it selects the operation "${absent}", which had no result`);
}

/** Why a check has seen no behaviour. Null if it may only count processes or operations, and these exist. */
function explainEmpty(
  paths: ReadonlySet<string>,
  given: string[],
  compared: Compared,
  run: Simulation,
): MissingEvidence | null {
  const { plan, world, history, judged } = run;
  // Unless the system's fields are fixed, `role` may change, and the judge's state may be a number, whose reads are not traced.
  if (
    plan.system.optionalFields === undefined &&
    (paths.has('process.state') || (judged != null && !isWatched(judged)))
  )
    return null;
  if (paths.has('unknown name'))
    return toMistake('no process has the name that it gives to world.named', 'Correct the name.');
  const areAbsent = (names: readonly string[], present: readonly unknown[]) =>
    names.length > 0 && !names.some((name) => present.includes(name));
  if (paths.has('world.ended') || paths.has('world.pending')) {
    const kinds = history.map(({ operation }) => operation.kind);
    const isFiltered = paths.has('empty filter') && !paths.has('world.pending');
    const isEmpty = kinds.length === 0 || isFiltered || areAbsent(compared('operation.kind'), kinds);
    return isEmpty ? missingOperations('it found no result to check') : null;
  }
  const roles = allProcesses(world).flatMap(({ role, state }) => [role, Object(state).role]);
  const named = [...given, ...compared('role')];
  if (areAbsent(named, roles)) return toMistake(`no process has its role "${named[0]}"`, 'Is it spelt correctly?');
  const readsOnlyTime = paths.size === 1 && paths.has('world.nowUs');
  return readsOnlyTime ? toMistake('it read only the time', 'Is the "duration" too short?') : null;
}

/** The fields that show what the system has done. The others only select processes or operations. */
const BEHAVIOUR =
  /^(state(?!\.role$)|outcome|judgeState|process\.(status|incarnation|stoppedAtUs|isSaving|isLeaving)|record\.(?!operation$)|operation\.(?!kind$)|world\.(inFlight|reachable|recall))/;

function hasEvidence({ reads, holds }: Trace): boolean {
  return !holds || [...reads.paths, ...reads.missing.keys()].some((path) => BEHAVIOUR.test(path));
}

/** How finely the search for a check's time window divides the run. */
const MIN_WINDOW_US = 100 * MILLISECOND;
const MAX_WINDOWS = 1_000;

/** What a check reads; null if that includes behaviour, at the end or at an earlier time. */
function traceEmptyCheck(name: string, simulation: Simulation): ReadonlySet<string> | null {
  const { world, nowUs: endUs } = simulation;
  const atEnd = traceReads(name, simulation);
  if (hasEvidence(atEnd)) return null;
  const paths = new Set(atEnd.reads.paths);
  const hasEvidenceAt = (nowUs: number) => {
    const trace = traceWith({ nowUs }, name, simulation);
    for (const path of trace.reads.paths) paths.add(path);
    return hasEvidence(trace);
  };
  // The check may apply to an earlier window.
  const stepUs = Math.max(MIN_WINDOW_US, Math.ceil(endUs / MAX_WINDOWS));
  if (paths.has('world.nowUs'))
    for (let nowUs = 0; nowUs < endUs; nowUs += stepUs) if (hasEvidenceAt(nowUs)) return null;
  // The reads of a state that is a number or a Map are not traced.
  return paths.has('process.state') && !allProcesses(world).every(({ state }) => isWatched(state)) ? null : paths;
}
