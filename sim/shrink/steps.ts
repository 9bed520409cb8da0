/**
 * The steps that make a failing scenario smaller. The steps that remove most come first. Each makes
 * candidates from the best scenario so far; invalid candidates are skipped.
 */

import { mapValues } from '../collections.ts';
import type { System } from '../contract/system.ts';
import { FAULTS } from '../faults/kinds.ts';
import type { HasTime } from '../hunt/has-time.ts';
import { DEFAULT_LATENCY } from '../hunt/swarm.ts';
import { planFromPlain } from '../hunt/trial.ts';
import {
  durationOf,
  durationText,
  entriesOf,
  isDistribution,
  isPlainMap,
  mapIn,
  meanOf,
  type Plain,
  probabilityOf,
  withEntries,
  withKey,
  withKeys,
  withPath,
} from '../scenario/plain.ts';
import { parseRate } from '../scenario/quantities.ts';
import { MILLISECOND, MINUTE, SECOND } from '../time.ts';
import type { Candidate, Failing } from './candidate.ts';
import { countsOf } from './limits.ts';
import { churnWritten, fewerFaults, fewerMembers } from './members.ts';
import { fewerParticipants, simplerParticipants } from './participants.ts';
import { smallRuns } from './small-runs.ts';
import { fewer, roundedTo, smallerThan } from './smaller.ts';
import { namesAtStart, withOperationsWritten } from './write-out.ts';

export interface ShrinkStep {
  readonly name: string;
  candidates(failing: Failing): Iterable<Candidate>;
}

/** The context of the steps. */
export interface ShrinkSetting {
  readonly systems: ReadonlyMap<string, System>;
  /** The scenario before shrinking. No number may become larger than in it. */
  readonly original: Plain;
  /** Multiplies the number of seeds: 1 at first, more when no step helps any more. */
  readonly patience: number;
  /** Some steps play the run to make their candidates. */
  readonly hasTime: HasTime;
}

export function stepsFor(
  { scenario }: Failing,
  { systems, original, patience, hasTime }: ShrinkSetting,
): readonly ShrinkStep[] {
  const system = systems.get(String(scenario.system));
  /** @param seeds how many other seeds each candidate gets. */
  const step = (name: string, seeds: number, make: (from: Plain, failing: Failing) => Iterable<Plain>): ShrinkStep => ({
    name,
    *candidates(failing) {
      for (const scenario of make(failing.scenario, failing)) yield { scenario, seeds: { from: 1, count: seeds } };
    },
  });
  const few = 4 * patience;
  /** For the steps that make the story much shorter. */
  const many = 16 * patience;
  /** Not for `supervise`: without restarts, a crash would be worse than in the original. */
  const without = (key: string) => step(`fewer ${key}`, many, (from) => fewerEntries(from, key));
  return [
    { name: 'a small run', candidates: (failing) => smallRuns(failing, original, patience) },
    step('shorter', 0, (_, failing) => shorter(failing)),
    step('without whole parts', few, withoutParts),
    step('fewer nodes', few, fewerNodes),
    step('fewer participants', few, fewerParticipants),
    step('smaller numbers', few, (from) => smallerNumbers(from, system)),
    without('churn'),
    without('workload'),
    step('churn written out', many, (_, failing) => churnWritten(failing, systems, hasTime)),
    step('operations written out', few, (_, failing) => operationsWritten(failing, systems, hasTime)),
    step('fewer faults', many, fewerFaults),
    without('script'),
    step('fewer members', many, (from) => fewerMembers(from, system)),
    step('lower rates', few, lowerRates),
    step('names', few, (from) => named(from, systems)),
    step('simpler network', many, simplerNetwork),
    step('steadier periods', many, steadierPeriods),
    step('weaker faults', few, (from) => oneChanged(from, 'faults', weakenings)),
    step('earlier', few, earlier),
    step('rounder times', few, rounder),
    step('without settings', few, withoutSettings),
    step('simpler participants', few, (from) => simplerParticipants(from, system?.margins ?? [])),
    step('a simple seed', 0, (from) => [withKey(from, 'seed', '1')]),
  ];
}

// --- Less of everything ---

/** Ends the run soon after a violation; for liveness failures, tries shorter durations. */
function* shorter({ scenario, failure }: Failing): Generator<Plain> {
  const durationUs = durationOf(scenario.duration) ?? 0;
  const goals =
    failure.kind === 'safety'
      ? [failure.us + SECOND, failure.us * 1.1 + SECOND]
      : [failure.sinceUs + SECOND, durationUs / 2, durationUs * 0.75, durationUs * 0.9];
  for (const goalUs of goals) {
    const us = Math.ceil(goalUs / SECOND) * SECOND;
    if (us < durationUs) yield until(scenario, us);
  }
}

/** Lists whose entries have a time. */
const TIMED = ['faults', 'script'];

/** The scenario with an earlier end, without the entries after it. */
function until(scenario: Plain, us: number): Plain {
  const text = durationText(us);
  // The warm-up may be longer than the run now, and properties do not need it.
  let cut = withKeys(scenario, { measure: undefined, duration: text });
  cut = withEntries(cut, TIMED, (entry) => ((durationOf(entry.at) ?? 0) < us ? windowed(entry, us) : null));
  cut = withEntries(cut, ['churn'], (entry) => windowed(entry, us));
  cut = withEntries(cut, ['workload'], (entry) =>
    mapValues(entry, (load) => (isPlainMap(load) ? windowed(load, us) : load)),
  );
  const words = (old: unknown) => (old === `stable by ${String(scenario.duration)}` ? `stable by ${text}` : old);
  return withEntries(cut, ['expect'], (entry) => mapValues(entry, words));
}

/** Removes an `until` after the end of the run. */
function windowed(entry: Plain, us: number): Plain {
  const end = durationOf(entry.until);
  return end !== null && end >= us ? withKey(entry, 'until', undefined) : entry;
}

function* withoutParts(scenario: Plain): Generator<Plain> {
  for (const key of PARTS) if (scenario[key] !== undefined) yield withKey(scenario, key, undefined);
}

const PARTS = ['churn', 'faults', 'workload', 'script', 'network', 'title', 'sample', 'measure', 'check'];

function* fewerNodes(scenario: Plain): Generator<Plain> {
  if (typeof scenario.nodes !== 'number') return;
  for (const nodes of smallerThan(scenario.nodes, 1)) yield withKey(scenario, 'nodes', nodes);
}

/** Reduces the settings that are whole numbers, including defaults. */
function* smallerNumbers(scenario: Plain, system: System | undefined): Generator<Plain> {
  const config = mapIn(scenario.config);
  for (const [name, { least, usual }] of system === undefined ? [] : countsOf(system)) {
    const now = typeof config[name] === 'number' ? config[name] : usual;
    if (now === null) continue;
    for (const value of smallerThan(now, least)) yield withPath(scenario, ['config', name], value);
  }
}

function* fewerEntries(scenario: Plain, key: string): Generator<Plain> {
  for (const kept of fewer(entriesOf(scenario, key))) yield withKey(scenario, key, kept);
}

/** Scenarios with one changed entry of a list: each entry in turn, with each of its variations. */
function* oneChanged(scenario: Plain, key: string, ways: (entry: Plain) => Iterable<Plain>): Generator<Plain> {
  const entries = entriesOf(scenario, key);
  for (const [index, entry] of entries.entries())
    for (const other of ways(entry)) yield withKey(scenario, key, entries.toSpliced(index, 1, other));
}

// --- Single events in place of rates ---

function* operationsWritten(
  { scenario, failure }: Failing,
  systems: ReadonlyMap<string, System>,
  hasTime: HasTime,
): Generator<Plain> {
  const plan = planFromPlain(scenario, systems);
  const names = new Set(entriesOf(scenario, 'workload').flatMap((entry) => Object.keys(entry)));
  const before = entriesOf(scenario, 'script').length;
  for (const only of names.size === 1 ? [null] : [null, ...names]) {
    const written = withOperationsWritten(scenario, plan, failure.us, only, hasTime);
    if (written === null) continue;
    const script = entriesOf(written, 'script');
    // The last operations are most likely to matter.
    if (before === 0)
      for (const last of FEW) if (last < script.length) yield withKey(written, 'script', script.slice(-last));
    yield written;
  }
}

const FEW = [1, 2, 3, 4, 6, 10, 20, 40];

function lowerRates(scenario: Plain): Iterable<Plain> {
  return oneChanged(scenario, 'workload', (entry) => {
    const [name] = Object.keys(entry);
    const load = entry[name];
    const perSecond = isPlainMap(load) && typeof load.rate === 'string' ? parseRate(load.rate) : null;
    if (perSecond === null || !isPlainMap(load)) return [];
    const lower = (factor: number) => `${Number((perSecond * factor).toPrecision(2))}/s`;
    return [0.1, 0.5].map((factor): Plain => ({ [name]: { ...load, rate: lower(factor) } }));
  });
}

const MOST_NAMES = 24;

/** Replaces `any` with names, so that a reader knows the process. */
function named(scenario: Plain, systems: ReadonlyMap<string, System>): Iterable<Plain> {
  const names = namesAtStart(planFromPlain(scenario, systems)).slice(0, MOST_NAMES);
  return oneChanged(scenario, 'faults', (entry) =>
    names.map((name) => withName(entry, name)).filter((other) => other !== null),
  );
}

function withName(entry: Plain, name: string): Plain | null {
  for (const [key, value] of Object.entries(entry)) {
    if (isMany(value)) return { ...entry, [key]: name };
    if (isPlainMap(value) && isMany(value.nodes)) return { ...entry, [key]: { ...value, nodes: name } };
  }
  return null;
}

function isMany(selector: unknown): boolean {
  return selector === 'any' || selector === 'any 1';
}

// --- Simpler ---

function* simplerNetwork(scenario: Plain): Generator<Plain> {
  const { network } = scenario;
  if (!isPlainMap(network)) return;
  // A slower network may break assumptions of the protocol and cause another failure.
  const meanUs = meanOf(network.latency ?? DEFAULT_LATENCY);
  for (const key of Object.keys(network)) {
    const isFaster = key !== 'latency' || meanUs >= 50 * MILLISECOND;
    if (isFaster) yield withKey(scenario, 'network', emptied(withKey(network, key, undefined)));
  }
  if (network.latency !== undefined) {
    for (const latency of ['50ms', '20ms', '10ms', '100ms', '1s', durationText(meanUs)]) {
      const us = durationOf(latency) ?? 0;
      if (network.latency !== latency && us <= meanUs) yield withPath(scenario, ['network', 'latency'], latency);
    }
  }
  for (const key of ['loss', 'duplicate'] as const) {
    const now = probabilityOf(network[key]);
    if (now > 0) yield withPath(scenario, ['network', key], Number((now / 2).toPrecision(1)));
  }
}

/** Replaces random periods with their mean. */
function* steadierPeriods(scenario: Plain): Generator<Plain> {
  const config = mapIn(scenario.config);
  const drawn = Object.entries(config).filter(([, value]) => isDistribution(value));
  if (drawn.length === 0) return;
  const steady = ([name, value]: readonly [string, unknown]) => [name, durationText(meanOf(value))] as const;
  yield withKey(scenario, 'config', { ...config, ...Object.fromEntries(drawn.map(steady)) });
  for (const entry of drawn) yield withKey(scenario, 'config', { ...config, ...Object.fromEntries([steady(entry)]) });
}

function emptied(map: Plain): Plain | undefined {
  return Object.keys(map).length === 0 ? undefined : map;
}

function* weakenings(entry: Plain): Generator<Plain> {
  for (const [key, value] of Object.entries(entry)) {
    // Under other keys, a number is a name or an address.
    if (key === 'join' && typeof value === 'number')
      for (const fewer of smallerThan(value, 1)) yield { ...entry, [key]: fewer };
    const many = typeof value === 'string' ? /^any (\d+)$/.exec(value) : null;
    if (many !== null) for (const fewer of smallerThan(Number(many[1]), 1)) yield { ...entry, [key]: `any ${fewer}` };
    if (!isPlainMap(value)) continue;
    const keys = Object.keys(value);
    if (keys.every((part) => part === 'nodes')) yield { ...entry, [key]: value.nodes };
    for (const part of keys) {
      // The first key of a join names the process.
      const isKept = KEPT_PARTS.has(part) || FAULTS[key]?.keeps?.includes(part) || (key === 'join' && part === keys[0]);
      if (!isKept) yield { ...entry, [key]: withKey(value, part, undefined) };
      if (part === 'latency' && isPlainMap(value[part])) {
        for (const latency of ['2s', '1s', '500ms', '200ms', '100ms']) yield { ...entry, [key]: { ...value, latency } };
      }
      const us = durationOf(value[part]);
      if (us !== null)
        for (const shorterUs of rounds(us / 2))
          yield { ...entry, [key]: { ...value, [part]: durationText(shorterUs) } };
      if (part === 'nodes')
        for (const inner of weakenings({ nodes: value.nodes })) yield { ...entry, [key]: { ...value, ...inner } };
    }
  }
}

/** Without these parts a fault would be worse than in the original, and perhaps not tolerable. */
const KEPT_PARTS = new Set(['nodes', 'for', 'restart', 'guard']);

// --- Times ---

/** Moves faults and operations to earlier times. */
function* earlier(scenario: Plain): Generator<Plain> {
  const timed = TIMED.flatMap((key) => entriesOf(scenario, key)).flatMap(({ at }) => durationOf(at) ?? []);
  if (timed.length === 0) return;
  const first = Math.min(...timed);
  const last = Math.max(...timed);
  for (const shift of [first - SECOND, first / 2])
    if (shift >= SECOND / 10) yield timesMapped(scenario, (us) => us - shift);
  for (const factor of [0.1, 0.5]) if (last > SECOND) yield timesMapped(scenario, (us) => us * factor);
  // Moves each entry, and all after it, closer to the one before.
  const sorted = [...new Set(timed)].sort((a, b) => a - b);
  for (const [index, us] of sorted.entries()) {
    const before = index === 0 ? 0 : sorted[index - 1];
    const gap = us - before;
    if (gap > SECOND) yield timesMapped(scenario, (each) => (each >= us ? each - Math.floor(gap / 2) : each));
  }
}

function* rounder(scenario: Plain): Generator<Plain> {
  for (const unit of [MINUTE, 10 * SECOND, SECOND, 100 * MILLISECOND, MILLISECOND]) {
    yield timesMapped(scenario, (us) => roundedTo(us, unit));
  }
  const near = (entry: Plain) => {
    const us = durationOf(entry.at) ?? 0;
    const times = [10 * SECOND, SECOND, 100 * MILLISECOND, 10 * MILLISECOND, MILLISECOND].map((unit) =>
      roundedTo(us, unit),
    );
    return times.filter((time) => time !== us).map((time) => ({ ...entry, at: durationText(time) }));
  };
  for (const key of TIMED) yield* oneChanged(scenario, key, near);
  const durationUs = durationOf(scenario.duration) ?? 0;
  for (const unit of [MINUTE, 10 * SECOND, SECOND]) yield until(scenario, Math.ceil(durationUs / unit) * unit);
}

/** Changes all times of faults and script; times above one second become whole milliseconds. */
function timesMapped(scenario: Plain, map: (us: number) => number): Plain {
  return withEntries(scenario, TIMED, (entry) => {
    const us = durationOf(entry.at);
    if (us === null) return entry;
    const goal = map(us);
    return { ...entry, at: durationText(goal < SECOND ? goal : roundedTo(goal, MILLISECOND)) };
  });
}

function rounds(us: number): readonly number[] {
  return [MINUTE, 10 * SECOND, SECOND, 100 * MILLISECOND].map((unit) => roundedTo(us, unit)).filter((each) => each > 0);
}

function* withoutSettings(scenario: Plain): Generator<Plain> {
  for (const key of ['config', 'traits'] as const) {
    const map = scenario[key];
    if (!isPlainMap(map)) continue;
    for (const name of Object.keys(map)) {
      // Periods and time-outs depend on each other and on the network.
      const isTiming = durationOf(map[name]) !== null || isPlainMap(map[name]);
      if (!isTiming) yield withKey(scenario, key, emptied(withKey(map, name, undefined)));
    }
  }
}
