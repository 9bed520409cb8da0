/**
 * `hunt` runs a scenario with many seeds, varies it at random for each, and keeps the first failure
 * of each kind.
 *
 * This file makes the scenario of one seed; read it first. `participants.ts` decides who takes
 * part, `prune.ts` removes entries that name a missing process, `run.ts` runs the scenario,
 * `failure.ts` finds its failures and their kinds, and `counterexamples.ts` counts them and writes
 * each one as a scenario.
 *
 * The method is "swarm testing" (Groce et al., ISSTA 2012): each seed leaves out some of the
 * faults, workload and participants, because one feature may hide the bugs of another. Times,
 * durations, strengths and latencies are random, but never worse than in the scenario, which sets
 * the limits that a system must tolerate. Faults end early enough for deadlines that count from the
 * last one.
 */

import { mapValues } from '../base/collections.ts';
import { MILLISECOND } from '../base/time.ts';
import type { System } from '../contract/system.ts';
import type { Random } from '../random/random.ts';
import { Stream } from '../random/stream.ts';
import { seedOf } from '../random/streams.ts';
import { WHEN_KEYS } from '../scenario/language/actions.ts';
import { type HuntSettings, hunt } from '../scenario/language/hunt.ts';
import type { Plan } from '../scenario/plan.ts';
import { parseRate } from '../scenario/quantities.ts';
import {
  asRawMap,
  durationText,
  entriesOf,
  isRawMap,
  type RawMap,
  readDuration,
  readMeanUs,
  readProbability,
  withKey,
  withKeys,
  withPath,
} from '../scenario/raw.ts';
import { withFewerParticipants } from './participants.ts';
import { pruneDanglingEntries } from './prune.ts';

/** A scenario to vary. */
export interface HuntBase {
  /** The scenario as in YAML, without `hunt:` and seed, and with expectations. */
  readonly scenario: RawMap;
  readonly settings: HuntSettings;
  readonly durationUs: number;
  /** When faults and churn end. */
  readonly untilUs: number;
  /** Whether the workload ends then too. */
  readonly quietClients: boolean;
}

/** @param plan the plan of the same scenario. */
export function createHuntBase(scenario: RawMap, plan: Plan): HuntBase {
  const { hunt: written, seed: _, ...rest } = scenario;
  const settings = hunt.parse(written ?? {});
  const { durationUs } = plan;
  const deadlines = plan.expect.flatMap(({ requirement }) =>
    'withinUs' in requirement && requirement.since.kind === 'last fault' ? [requirement.withinUs] : [],
  );
  const quietUs = deadlines.length > 0 ? Math.max(...deadlines) : durationUs * 0.4;
  const untilUs = settings.until ?? Math.max(0, durationUs - quietUs);
  const expects = plan.expect.some(({ subject }) => subject.kind === 'property');
  const complete = expects ? rest : withExpectations(rest, plan.system);
  // A late client operation must not make a final property false.
  return { scenario: complete, settings, durationUs, untilUs, quietClients: !expects };
}

/** Adds default expectations: each property that was true must be true at the end. */
function withExpectations(scenario: RawMap, system: System): RawMap {
  const everything = Object.keys(system.properties).map((name) => ({
    [name]: `stable by ${String(scenario.duration)}`,
  }));
  return withKey(scenario, 'expect', [...entriesOf(scenario, 'expect'), ...everything]);
}

/**
 * The complete scenario of one seed. It keeps the ranges of the user, so that shrinking stays
 * within them.
 */
export function scenarioForSeed(base: HuntBase, seed: string, systems: ReadonlyMap<string, System>): RawMap {
  return withKey(drawValidScenario(base, seed, systems), 'hunt', shrinkRanges(base.settings));
}

/**
 * The ranges of `hunt:` that also hold for smaller scenarios. A single value may become smaller, as
 * in a scenario.
 */
export function shrinkRanges({ nodes, latency }: HuntSettings): RawMap | undefined {
  const isRange = (range: readonly [number, number] | undefined) => range !== undefined && range[0] < range[1];
  const ranges = {
    ...(isRange(nodes) ? { nodes } : {}),
    ...(isRange(latency) ? { latency: latency?.map(durationText) } : {}),
  };
  return Object.keys(ranges).length === 0 ? undefined : ranges;
}

function drawValidScenario(base: HuntBase, seed: string, systems: ReadonlyMap<string, System>): RawMap {
  const varied = drawVariation(base, seed);
  const smaller = withFewerParticipants(varied, new Stream(seedOf(seed, 'participants')));
  // The system may need all participants, and the rest of the scenario all nodes.
  const complete = withKey(varied, 'nodes', nodesWithin(base));
  const largest = withKey(varied, 'nodes', base.settings.nodes?.[1] ?? base.scenario.nodes);
  for (const candidate of [smaller, varied, complete, largest]) {
    const fitting = pruneDanglingEntries(candidate, systems);
    if (fitting !== null) return fitting;
  }
  return varied;
}

/** As many nodes as in the scenario, or as close to that as the range allows. */
function nodesWithin({ scenario: { nodes }, settings }: HuntBase): unknown {
  if (settings.nodes === undefined) return nodes;
  const [min, max] = settings.nodes;
  return typeof nodes === 'number' ? Math.min(max, Math.max(min, nodes)) : max;
}

function drawVariation(base: HuntBase, seed: string): RawMap {
  const random = new Stream(seedOf(seed, 'swarm'));
  const { scenario, settings } = base;
  let drawn = withKey(scenario, 'seed', seed);
  if (settings.nodes !== undefined) {
    const [min, max] = settings.nodes;
    drawn = withKey(drawn, 'nodes', min + random.int(max - min + 1));
  }
  for (const [path, values] of Object.entries(settings.vary ?? {}))
    drawn = withPath(drawn, path.split('.'), random.pick(values));
  drawn = withKey(drawn, 'network', drawNetwork(asRawMap(drawn.network), settings, random));
  drawn = withKey(drawn, 'workload', drawWorkload(entriesOf(drawn, 'workload'), base, random));
  return drawDisturbances(drawn, base, random);
}

// --- Network ---

export const DEFAULT_LATENCY = '50ms';

function drawNetwork(scenario: RawMap, settings: HuntSettings, random: Random): RawMap {
  const range = latencyRange(scenario, settings);
  let drawn = range === null ? scenario : withKey(scenario, 'latency', drawLatency(range, random));
  for (const key of ['loss', 'duplicate'] as const) {
    const max = maxProbability(key, scenario, settings);
    if (max > 0) drawn = withKey(drawn, key, random.chance(0.4) ? 0 : roundProbability(random.uniform(0, max)));
    else drawn = withKey(drawn, key, undefined);
  }
  return drawn;
}

/** The smallest and the largest mean latency; null if all seeds have the same latencies. */
export function latencyRange(network: RawMap, settings: HuntSettings): readonly [number, number] | null {
  // Regions and rounds set all latencies.
  if (network.regions !== undefined || network.rounds !== undefined) return null;
  const meanUs = readMeanUs(network.latency ?? DEFAULT_LATENCY);
  const range = settings.latency ?? [meanUs / 10, meanUs];
  return range[1] > 0 ? range : null;
}

/** The highest probability of losses or duplicates. */
export function maxProbability(key: 'loss' | 'duplicate', network: RawMap, settings: HuntSettings): number {
  return settings[key] ?? readProbability(network[key]);
}

function drawLatency([min, max]: readonly [number, number], random: Random): unknown {
  const drawnUs = roundToMilliseconds(min + (max - min) * random.pick([0, 0.1, 0.3, 0.6, 1]));
  const mean = durationText(drawnUs);
  switch (random.int(4)) {
    case 0:
      return mean;
    case 1:
      return { uniform: ['0ms', durationText(2 * drawnUs)] };
    case 2:
      return { exponential: mean };
    default:
      return { lognormal: { median: mean, sigma: 0.5 } };
  }
}

// --- Workload ---

function drawWorkload(entries: readonly RawMap[], base: HuntBase, random: Random): readonly RawMap[] {
  const { settings, quietClients, untilUs } = base;
  const [min, max] = settings.rates ?? [0.3, 3];
  const kept = entries.filter(() => !random.chance(0.2));
  return (kept.length > 0 ? kept : entries).map((entry) => {
    const [name] = Object.keys(entry);
    const load = entry[name];
    const factor = random.pick([min, 1, max]);
    if (!isRawMap(load)) return entry;
    const scaled = scaleRates(load, ['rate'], factor);
    return { [name]: quietClients ? { ...scaled, until: clampTime(load.until, untilUs) } : scaled };
  });
}

// --- Faults and churn ---

const UP_TO = 'up to';
const WHEN = [...WHEN_KEYS, UP_TO];

/** The faults that a seed may have. Their times are drawn. */
export function faultTemplates({ scenario, settings }: HuntBase): readonly RawMap[] {
  return settings.faults ?? entriesOf(scenario, 'faults');
}

/** The name of the fault in an entry. */
export function faultNameOf(entry: RawMap): string {
  return Object.keys(entry).filter((key) => !WHEN.includes(key))[0];
}

function drawDisturbances(scenario: RawMap, base: HuntBase, random: Random): RawMap {
  const templates = faultTemplates({ ...base, scenario });
  const churns = entriesOf(scenario, 'churn');
  const all = [...templates, ...churns];
  // At least one fault or churn entry stays: deadlines may count from the last fault.
  const sure = all.length === 0 ? -1 : random.int(all.length);
  const isOn = all.map((_, index) => !random.chance(0.4) || index === sure);
  const faults = templates.flatMap((template, index) => (isOn[index] ? drawFaults(template, base, random) : []));
  const churn = churns
    .filter((_, index) => isOn[templates.length + index])
    .map((entry) => drawChurn(entry, base, random));
  return withKeys(scenario, { faults, churn });
}

function drawFaults(template: RawMap, { untilUs }: HuntBase, random: Random): readonly RawMap[] {
  const name = faultNameOf(template);
  const value = template[name];
  if (template.rate !== undefined) {
    const scaled = scaleRates(template, ['rate'], random.pick([0.3, 0.6, 1]));
    const latestUs = untilUs - faultDurationUs(value);
    return latestUs > 0 ? [{ ...withKey(scaled, UP_TO, undefined), until: clampTime(template.until, latestUs) }] : [];
  }
  const upTo = typeof template[UP_TO] === 'number' ? template[UP_TO] : 2;
  const faults = Array.from({ length: 1 + random.int(upTo) }, () => {
    const weaker = weakenFault(name, value, random);
    const latestUs = Math.max(0, untilUs - faultDurationUs(weaker));
    return { atUs: roundToMilliseconds(random.uniform(latestUs / 20, latestUs)), fault: weaker };
  });
  return faults.sort((a, b) => a.atUs - b.atUs).map(({ atUs, fault }) => ({ at: durationText(atUs), [name]: fault }));
}

const LENGTHS = ['for', 'restart'];

/** How long a fault lasts; 0 if it does not end by itself. */
function faultDurationUs(fault: unknown): number {
  if (!isRawMap(fault)) return 0;
  return Math.max(0, ...LENGTHS.map((key) => readDuration(withoutAfter(fault[key])) ?? 0));
}

function withoutAfter(value: unknown): unknown {
  return typeof value === 'string' ? value.replace(/^after +/, '') : value;
}

/** The fault as written, or weaker: fewer nodes, a shorter time, less loss. */
function weakenFault(name: string, fault: unknown, random: Random): unknown {
  // In other faults, a number is a name or an address.
  if (name === 'join' && typeof fault === 'number' && fault > 1) return 1 + random.int(fault);
  if (!isRawMap(fault)) return weakenSelector(fault, random);
  return mapValues(fault, (value, key) => weakenField(key, value, random));
}

function weakenField(key: string, value: unknown, random: Random): unknown {
  switch (key) {
    case 'nodes':
      return weakenSelector(value, random);
    case 'count':
      return typeof value === 'number' ? 1 + random.int(value) : value;
    case 'for':
    case 'by':
      return scaleDuration(value, random.pick(STRENGTHS));
    case 'restart':
      return `after ${String(scaleDuration(withoutAfter(value), random.pick(STRENGTHS)))}`;
    case 'loss':
    case 'duplicate':
      return roundProbability(readProbability(value) * random.pick(STRENGTHS));
    default:
      return value;
  }
}

const STRENGTHS = [0.05, 0.2, 0.5, 1];

/** `any 3` becomes `any 1`, `any 2` or `any 3`. Other selectors stay. */
function weakenSelector(selector: unknown, random: Random): unknown {
  if (typeof selector !== 'string') return selector;
  const many = /^any (\d+)$/.exec(selector);
  return many === null ? selector : `any ${1 + random.int(Number(many[1]))}`;
}

function drawChurn(entry: RawMap, { untilUs }: HuntBase, random: Random): RawMap {
  const factor = random.pick([0.2, 0.5, 1]);
  return { ...scaleRates(entry, ['joins', 'leaves', 'crashes'], factor), until: clampTime(entry.until, untilUs) };
}

// --- Quantities ---

function clampTime(written: unknown, untilUs: number): string {
  return durationText(Math.min(readDuration(written) ?? Number.POSITIVE_INFINITY, untilUs));
}

function scaleRates(entry: RawMap, keys: readonly string[], factor: number): RawMap {
  return mapValues(entry, (value, key) => (keys.includes(key) ? scaleRate(value, factor) : value));
}

function scaleRate(value: unknown, factor: number): unknown {
  const perSecond = typeof value === 'string' ? parseRate(value) : null;
  return perSecond === null ? value : `${Number((perSecond * factor).toPrecision(3))}/s`;
}

function scaleDuration(value: unknown, factor: number): unknown {
  const sign = typeof value === 'string' && value.startsWith('-') ? '-' : '';
  const us = readDuration(typeof value === 'string' ? value.replace(/^[+-]/, '') : value);
  return us === null || us === 0
    ? value
    : `${sign}${durationText(Math.max(MILLISECOND, roundToMilliseconds(us * factor)))}`;
}

function roundProbability(probability: number): number {
  return Number(probability.toFixed(4));
}

/** Rounds to whole milliseconds, as a person would write; shorter times stay. */
function roundToMilliseconds(us: number): number {
  return us < MILLISECOND ? Math.round(us) : Math.round(us / MILLISECOND) * MILLISECOND;
}
