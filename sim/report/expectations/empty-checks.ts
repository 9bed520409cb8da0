/**
 * Finds a user's property that was never false because it looked at nothing. In general that cannot
 * be decided, so each rule here looks for one common mistake, and is silent in doubt.
 */
import { indices } from '../../base/collections.ts';
import { MILLISECOND } from '../../base/time.ts';
import { listOperationNames } from '../../contract/names.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { type Lack, lacksOperations } from './lack.ts';
import { findResultWindow, isRecord, type Pretence, type Trace, traceReads, traceWith } from './reads.ts';
import { listWrongKinds } from './selections.ts';

export function findEmptyCheck(name: string, simulation: Simulation): Lack | null {
  const { system } = simulation.plan;
  const { check, memory, isOfTest } = system.properties[name];
  // A system's own properties serve many scenarios, each of which needs only a part of them. An added one serves this test.
  const isAdded = isOfTest === true || system.isBuiltIn === true;
  const { selections } = traceReads(name, simulation).reads;
  const paths = traceEmptyCheck(name, simulation);
  const empty = selections.find(({ hasResults }) => !hasResults);
  if (empty !== undefined && (isAdded || paths !== null)) {
    const when = findResultWindow(name, simulation).isAfterDeadline ? ' after the deadline' : '';
    return lacksOperations(`it selects the operation "${empty.operation}", which had no result${when}`);
  }
  const [wrongKind] = listWrongKinds(selections, isAdded ? `${check} ${memory?.observe}` : '', simulation);
  if (wrongKind !== undefined) return toMistake(wrongKind, 'Correct the name.');
  if (isAdded && dropsResult(String(check))) return toMistake('its function has no "return"', 'Return the verdict.');
  if (paths === null) return null;
  return (
    findAbsentOperation(name, paths, simulation) ?? (isAdded ? explainEmpty(paths, String(check), simulation) : null)
  );
}

const toMistake = (reason: string, remedy: string): Lack => ({ cause: 'mistake', reason, remedy });

/** An operation that has not occurred, and at whose results the check would have looked. */
function findAbsentOperation(name: string, paths: ReadonlySet<string>, simulation: Simulation): Lack | null {
  if (!paths.has('world.ended')) return null;
  const ended = new Set(simulation.world.ended().map(({ operation }) => operation.kind));
  if (ended.size === 0) return paths.has('world.pending') ? null : lacksOperations('no operation has ended');
  const absent = listOperationNames(simulation.plan.system)
    .filter((kind) => !ended.has(kind))
    .find((operationKind) => hasEvidence(traceWith({ operationKind }, name, simulation)));
  return absent === undefined ? null : lacksOperations(`it selects the operation "${absent}", which had no result`);
}

const HAS_JUDGE_PARAMETER = /^[^)=]*,/;

/** Why a check has seen no behaviour. Null if it may only count processes or operations, and these exist. */
function explainEmpty(paths: ReadonlySet<string>, code: string, { plan, world, history }: Simulation): Lack | null {
  // In a user's system, the judge's state may be a number or a list, whose reads are not traced, and `role` may change.
  if (!plan.system.isBuiltIn && (paths.has('process.state') || HAS_JUDGE_PARAMETER.test(code))) return null;
  const quoted = new Set(code.split(/['"`]/));
  if (paths.has('unknown name'))
    return toMistake('no process has the name that it gives to world.named', 'Correct the name.');
  if (paths.has('world.ended') || paths.has('world.pending')) {
    const mayCount = history.some(({ operation }) => !paths.has('operation.kind') || quoted.has(operation.kind));
    return mayCount ? null : lacksOperations('it found no result to check');
  }
  if (paths.has('process.role') || paths.has('state.role')) {
    const processes = indices(world.size).map((address) => world.process(address));
    const roles = processes.map(({ role, state }) => (paths.has('state.role') ? Object(state).role : role));
    const mayCount = roles.some((role) => quoted.has(role));
    return mayCount ? null : toMistake('it found no process to check', 'Is its role spelt correctly?');
  }
  const readsOnlyTime = paths.size === 1 && paths.has('world.nowUs');
  return readsOnlyTime ? toMistake('it read only the time', 'Is the "duration" too short?') : null;
}

/** The fields that show what the system has done. The others only select processes or operations. */
const BEHAVIOUR =
  /^(state\.(?!role$)|outcome\.|judgeState\.|process\.(status|incarnation|stoppedAtUs|isSaving|isLeaving)|record\.(?!operation$)|operation\.(?!kind$)|world\.(inFlight|reachable|recall))/;

function hasEvidence({ reads, holds }: Trace): boolean {
  return !holds || [...reads.paths, ...reads.missing.keys()].some((path) => BEHAVIOUR.test(path));
}

/** How finely the search for a check's time window divides the run. */
const MIN_WINDOW_US = 100 * MILLISECOND;
const MAX_WINDOWS = 1_000;

/** What a check reads; null if that includes behaviour, or if the check can be made to fail. */
function traceEmptyCheck(name: string, simulation: Simulation): ReadonlySet<string> | null {
  const { world, nowUs: endUs } = simulation;
  const atEnd = traceReads(name, simulation);
  if (hasEvidence(atEnd)) return null;
  const paths = new Set(atEnd.reads.paths);
  const hasEvidenceWith = (pretence: Pretence) => {
    const trace = traceWith(pretence, name, simulation);
    for (const path of trace.reads.paths) paths.add(path);
    return hasEvidence(trace);
  };
  // "Some gateway is up" reads no state, but fails if all processes are down.
  const alive = () => false;
  if (hasEvidenceWith({ alive })) return null;
  // The check may apply to an earlier window.
  const stepUs = Math.max(MIN_WINDOW_US, Math.ceil(endUs / MAX_WINDOWS));
  if (paths.has('world.nowUs'))
    for (let nowUs = 0; nowUs < endUs; nowUs += stepUs)
      if (hasEvidenceWith({ nowUs }) || hasEvidenceWith({ nowUs, alive })) return null;
  // The reads of a state that is a number or a list are not traced.
  const isUntraced = (address: number) => !isRecord(world.process(address).state);
  return paths.has('process.state') && indices(world.size).some(isUntraced) ? null : paths;
}

/** Whether the source computes a verdict, and does not return it. Any call that is not known here may be an assertion. */
function dropsResult(source: string): boolean {
  if (/\b(throw|assert\w*|expect\w*|ok)\b|equal/i.test(source)) return false;
  // Vitest writes `(0,module.eachLive)(…)`.
  const code = source.replace(/\(0, ?\w+\.(\w+)\)/g, '$1');
  const outline = removeArguments(code);
  if (/\breturn\b/.test(outline)) return false;
  const lastCall = /\b(\w+)\(\)[\s;]*\}$/.exec(outline)?.[1];
  if (lastCall === 'every' || lastCall === 'some') return true;
  const makesVerdict = /(\breturn|\?|\bnull :|=>)\s*(['"`]|false\b)/.test(code);
  if (lastCall === 'eachLive' || /\.forEach\(\)[\s;}]*$/.test(outline)) return makesVerdict;
  // The function of `eachLive` or `eachPair` ends with a conditional expression as a statement.
  return (
    /each(Live|Pair)\(\)$/.test(outline) && !/\breturn\b/.test(code) && /: (null|['"`][^'"`]*['"`]);\s*\}/.test(code)
  );
}

/** `f(g(x)).every(h)` becomes `f().every()`. */
function removeArguments(code: string): string {
  let depth = 0;
  let outline = '';
  for (const character of code) {
    if (character === ')') depth--;
    if (depth <= 0) outline += character;
    if (character === '(') depth++;
  }
  return outline;
}
