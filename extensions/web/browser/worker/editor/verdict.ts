/**
 * The verdict on a run from the editor, compared with the run that the editor began with. A
 * violation can also vanish by luck, or because the scenario no longer provokes it. So a fix is tried
 * with more seeds, and changes outside the protocol are named.
 */

import {
  type Check,
  type CheckChange,
  compareChecks,
  isBad,
  isGood,
  listChecks,
} from '../../../../../player/lesson/verdict.ts';
import type { RunData } from '../../../../../player/recording/run-data.ts';
import { Simulation } from '../../../../../sim/index.ts';
import { parseRawScenario } from '../../../../../sim/scenario/load.ts';
import { isRawMap } from '../../../../../sim/scenario/syntax/raw.ts';
import { loadRun } from '../load.ts';
import type { Systems, WorkerState } from '../state.ts';

export interface EditorVerdict {
  /** Of the whole run. */
  readonly fingerprint: string;
  /** `before` is null in each if the run is the one that the editor began with. */
  readonly checks: readonly CheckChange[];
  /** If something is fixed: the keys of the scenario that have changed besides the protocol. */
  readonly otherChanges: readonly string[];
  /** If something is fixed: the other seeds that were tried, and the first that violates it. */
  readonly seeds: { readonly tried: number; readonly violating: string | null } | null;
}

/** These keys choose the protocol or only describe the run. All others set up the test. */
const HARMLESS_KEYS: ReadonlySet<string> = new Set(['variant', 'traits', 'config', 'title', 'expect', 'version']);

const OTHER_SEEDS = 4;

export interface VerdictRequest {
  readonly run: RunData;
  /** The run that the editor began with; null while that one is shown. */
  readonly before: RunData | null;
}

export function judgeEdit({ run, before }: VerdictRequest, { systems }: Pick<WorkerState, 'systems'>): EditorVerdict {
  const simulation = runToEnd(run, systems);
  const { fingerprint } = simulation;
  const checks = compareChecks(before === null ? [] : runChecks(before, systems), listChecks(simulation));
  const fixed = checks.filter((check) => isBad(check.before) && isGood(check.now)).map(({ id }) => id);
  if (before === null || fixed.length === 0) return { fingerprint, checks, otherChanges: [], seeds: null };
  const { seed } = loadRun(run, systems).plan;
  const seeds = ['1', '2', '3', '4', '5'].filter((each) => each !== seed).slice(0, OTHER_SEEDS);
  const violates = ({ id, status }: Check) => isBad(status) && fixed.includes(id);
  const violating = seeds.find((each) => runChecks({ ...run, seed: each }, systems).some(violates)) ?? null;
  return {
    fingerprint,
    checks,
    otherChanges: listOtherChanges(before, run),
    seeds: { tried: seeds.length, violating },
  };
}

const runChecks = (run: RunData, systems: Systems): readonly Check[] => listChecks(runToEnd(run, systems));

function runToEnd(run: RunData, systems: Systems): Simulation {
  const simulation = new Simulation(loadRun(run, systems).plan);
  simulation.runUntil(simulation.plan.durationUs);
  return simulation;
}

function listOtherChanges(...runs: readonly [RunData, RunData]): readonly string[] {
  const [before, now] = runs.map(({ scenario: { file, text }, overrides, seed }): Readonly<Record<string, unknown>> => {
    const parsed = parseRawScenario(text, { file, overrides });
    const keys = parsed.ok && isRawMap(parsed.scenario) ? parsed.scenario : {};
    return { ...keys, seed: String(seed ?? keys.seed) };
  });
  return Object.keys({ ...before, ...now }).filter(
    (key) => !HARMLESS_KEYS.has(key) && JSON.stringify(before[key]) !== JSON.stringify(now[key]),
  );
}
