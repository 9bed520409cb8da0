/**
 * `shrink` makes a failing scenario smaller, as long as it fails with the same key.
 *
 * This file is the loop; read it first. It tries the steps of `steps.ts` in order, and keeps each
 * scenario that still fails and is easier to read, until no step helps or the time is over. Some
 * steps need more code: `write-out.ts` replaces rates with the events of a run, `members.ts`
 * removes members with their faults, `participants.ts` those that the scenario names, and
 * `small-runs.ts` looks for the failure in a small run.
 * `limits.ts` refuses scenarios that would fail for another reason. Each candidate runs with its
 * own seed and a few others, because every change leads to other random draws.
 *
 * The order is that of fast-check: whole parts first, then halves, then single entries. The steps
 * are specific to scenarios, because the parts of a scenario depend on each other (times and
 * durations, names and numbers of nodes).
 */

import { leavesOf, mapValues, sumOf } from '../collections.ts';
import type { System } from '../contract/system.ts';
import type { Failure } from '../hunt/failure.ts';
import { onlyFailing } from '../hunt/findings.ts';
import { type HasTime, OutOfTime, unlessOutOfTime } from '../hunt/has-time.ts';
import { planFromPlain, runScenario, ScenarioError } from '../hunt/trial.ts';
import { entriesOf, isDistribution, isPlainMap, isRated, type Plain, withEntries, withKey } from '../scenario/plain.ts';
import type { Candidate, Failing } from './candidate.ts';
import { Limits } from './limits.ts';
import { stepsFor } from './steps.ts';

export interface ShrinkerOptions {
  readonly systems: ReadonlyMap<string, System>;
  readonly hasTime: HasTime;
  /** The length of the story, and the longest that is short enough. Without it, one attempt. */
  readonly aim?: { measure(failing: Failing): number; readonly enough: number };
  /** Called for each smaller scenario. */
  readonly onBetter?: (better: Failing, step: string) => void;
  /** Called before each run, to let other work happen. */
  readonly turn?: () => Promise<void>;
}

export class Shrinker {
  runs = 0;
  best: Failing;
  private readonly options: ShrinkerOptions;
  private readonly known = new Set<string>();
  private readonly original: Plain;
  private readonly limits: Limits;

  constructor(failing: Failing, options: ShrinkerOptions) {
    this.best = failing;
    this.original = failing.scenario;
    this.limits = new Limits(failing.scenario, planFromPlain(failing.scenario, options.systems));
    this.options = options;
  }

  /**
   * Shrinks until no step helps or the time is over. If the story is still too long, starts again
   * from the original; no candidate is tried twice, so the result is different. After a few
   * attempts, it continues from the shortest one with more seeds.
   */
  async run(): Promise<Failing> {
    const { measure, enough } = this.options.aim ?? NO_AIM;
    const original = this.best;
    let shortest = { failing: original, length: Number.POSITIVE_INFINITY };
    const goDown = async (from: Failing, patience: number): Promise<boolean> => {
      this.best = from;
      while (this.options.hasTime() && (await this.round(patience)));
      const isNew = this.best !== original || shortest.failing === original;
      const measured = isNew && isReadable(this.best) ? unlessOutOfTime(() => measure(this.best)) : null;
      const length = measured ?? Number.MAX_SAFE_INTEGER;
      if (length < shortest.length) shortest = { failing: this.best, length };
      return this.best !== from;
    };
    for (let improved = true; improved && shortest.length > enough && this.options.hasTime(); ) {
      for (let i = 0; i < ATTEMPTS && improved && shortest.length > enough; i++) improved = await goDown(original, 1);
      if (shortest.length > enough) improved = (await goDown(shortest.failing, PATIENT)) || improved;
    }
    this.best = shortest.failing;
    return this.best;
  }

  /** Repeats each step as long as it helps. Returns whether any step helped. */
  private async round(patience: number): Promise<boolean> {
    const { best, original, options } = this;
    const { systems, hasTime } = options;
    let improved = false;
    for (const step of stepsFor(best, { systems, original, patience, hasTime })) {
      for (let again = true; again && hasTime(); ) {
        again = await this.tryStep(step.name, step.candidates);
        improved ||= again;
      }
    }
    return improved;
  }

  /** Tries the candidates of one step, up to the first that is better. */
  private async tryStep(name: string, candidates: (failing: Failing) => Iterable<Candidate>): Promise<boolean> {
    try {
      for (const candidate of candidates(this.best)) {
        if (!this.options.hasTime()) return false;
        await this.options.turn?.();
        const better = this.better(candidate);
        if (better === null) continue;
        this.best = better;
        this.options.onBetter?.(better, name);
        return true;
      }
    } catch (error) {
      if (!(error instanceof OutOfTime)) throw error;
    }
    return false;
  }

  private better({ scenario: smaller, seeds: { from, count } }: Candidate): Failing | null {
    const scenario = withoutLastFault(smaller);
    if (!this.limits.allows(scenario)) return null;
    const own = String(scenario.seed ?? 1);
    const seeds = [own, ...Array.from({ length: count }, (_, i) => String(from + i))];
    for (const seed of new Set(seeds)) {
      const candidate = withKey(scenario, 'seed', seed);
      const text = JSON.stringify(candidate);
      if (this.known.has(text)) continue;
      this.known.add(text);
      this.runs++;
      const failing = failingFrom(candidate, this.best.failure, this.options, this.best.cost);
      if (failing === 'wrong') return null;
      if (failing !== null && failing.cost < this.best.cost && this.isNoWorse(failing)) return failing;
      if (!this.options.hasTime()) return null;
    }
    return null;
  }

  private isNoWorse({ scenario, failure }: Failing): boolean {
    const { systems, hasTime } = this.options;
    return this.limits.allowsRun(planFromPlain(scenario, systems), failure.us, hasTime);
  }
}

/** Without faults and churn, a deadline after the last fault counts from the start of the run. */
function withoutLastFault(scenario: Plain): Plain {
  if (entriesOf(scenario, 'faults').length + entriesOf(scenario, 'churn').length > 0) return scenario;
  const fromStart = (text: unknown) =>
    typeof text === 'string' ? text.replace(/ within (\S+) of the last fault$/, ' after $1') : text;
  return withEntries(scenario, ['expect'], (entry) => mapValues(entry, fromStart));
}

/** Attempts before the shortest one continues with more patience, and the factor for its seeds. */
const ATTEMPTS = 4;
const PATIENT = 4;

/** Whether the scenario is short enough to write its story. */
function isReadable({ scenario, failure }: Failing): boolean {
  return drawnIn(scenario) === 0 || failure.event < 1500;
}

const NO_AIM = { measure: () => 0, enough: 0 };

/** The number of entries with rates, which do not say when something happens. */
function drawnIn(scenario: Plain): number {
  const rated = entriesOf(scenario, 'faults').filter(isRated);
  return entriesOf(scenario, 'churn').length + entriesOf(scenario, 'workload').length + rated.length;
}

/** The first failure of a scenario, or null. @throws ScenarioError, OutOfTime */
export function firstFailure(scenario: Plain, options: Pick<ShrinkerOptions, 'systems' | 'hasTime'>): Failing | null {
  const { systems, hasTime } = options;
  const { failures, events } = runScenario(scenario, { systems, strict: true, hasTime });
  if (failures.length === 0) return null;
  const [failure] = failures;
  const alone = onlyFailing(scenario, failure);
  const known = { scenario: alone, failure, events, cost: costOf(alone, failure.event) };
  // Runs again with only this expectation, because then the run may fail later.
  const again = unlessOutOfTime(() => ({ failing: failingFrom(alone, failure, options, Number.POSITIVE_INFINITY) }));
  return again === null ? known : (again.failing as Failing | null);
}

/**
 * @param most the cost that the scenario must stay below; a run with more events is cut short.
 * @throws OutOfTime
 */
function failingFrom(
  scenario: Plain,
  { key }: Failure,
  { systems, hasTime }: Pick<ShrinkerOptions, 'systems' | 'hasTime'>,
  most: number,
): Failing | 'wrong' | null {
  const room = most - costOf(scenario, 0);
  if (room <= 0) return null;
  const atMost = Number.isFinite(room) ? Math.ceil(room) + 1 : 20_000_000;
  try {
    const { failures, events, cutShort } = runScenario(scenario, { systems, atMost, hasTime });
    const failure = failures.find((each) => each.key === key);
    if (failure === undefined || (cutShort && failure.kind === 'liveness')) return null;
    return { scenario, failure, events, cost: costOf(scenario, failure.event) };
  } catch (error) {
    if (error instanceof ScenarioError) return 'wrong';
    throw error;
  }
}

/** How much there is to read: the events up to the failure and the scenario. Rates cost most. */
export function costOf(scenario: Plain, events: number): number {
  const drawn =
    DRAWN * drawnIn(scenario) +
    NAMELESS * namelessIn(scenario) +
    SPREAD * (spreadIn(scenario.network) + spreadIn(scenario.config));
  // Each value counts, and round ones are easier to read. Each candidate has a seed, so the default counts too.
  const values = leavesOf({ seed: 1, ...scenario });
  return events + drawn + sumOf(values, (leaf) => 25 + String(leaf).replace(/\D/g, '').length);
}

/** Distributions. One changed draw changes all later ones, so too many messages seem to matter. */
function spreadIn(value: unknown): number {
  if (!isPlainMap(value)) return 0;
  if (isDistribution(value)) return 1;
  return sumOf(Object.values(value), spreadIn);
}

const SPREAD = 100;

/** Joins without a name: the new peer changes when an earlier join is removed. */
function namelessIn(scenario: Plain): number {
  return entriesOf(scenario, 'faults').filter(({ join }) => typeof join === 'number').length;
}

const NAMELESS = 100;

/** More than the cost of the single events of a rate, so that these are an improvement. */
const DRAWN = 20_000;
