/**
 * Why right numbers may suggest a wrong conclusion: a second variable, a fallback that
 * hides an effect, a late clock, or a default of the model. Each note rests on the runs' `conditions`.
 */
import { counted, formatNumber, formatValue } from '../../sim/base/format.ts';
import type { Measure } from '../../sim/scenario/language/measures.ts';
import type { CellResult } from './results.ts';
import type { Study } from './study.ts';
import { findRise, listSweeps, meanOf, NOTABLE_RATIO, type ReadRun, type Sweep, varies } from './sweeps.ts';

/** Two shares differ notably from this distance on. */
const NOTABLE_SHARE = 0.02;

export function describeConfounders(study: Study, cells: readonly CellResult[]): readonly string[] {
  const { measures } = study;
  const sweeps = listSweeps(study, cells);
  const inFirstSweep = [describeFallback, describeDifferences, describeShiftedClock].flatMap((describe) =>
    sweeps.flatMap((sweep) => describe(sweep, measures)).slice(0, 1),
  );
  return [...inFirstSweep, ...describeLateClock(cells, measures), ...describeDefaults(sweeps, measures)];
}

// A second variable

interface Quantity {
  readonly name: string;
  /** Whoever varies one of these keys expects the quantity to change. */
  readonly setBy: readonly string[];
  readonly read: ReadRun;
  readonly advice?: string;
}

const POPULATION = ['nodes', 'participants', 'crash', 'crashHost', 'leave', 'join', 'scale'];
const LIVE: Quantity = { name: 'mean live processes', setBy: POPULATION, read: (run) => run.conditions?.live };

/** What a measure depends on. A note names only the first that differs. */
function listQuantities({ metric }: Measure): readonly Quantity[] {
  const own = metric?.dependsOn;
  if (own !== undefined) return own.map((each) => ({ ...each, read: ({ conditions }) => conditions?.own[each.name] }));
  if (metric?.kind !== 'traffic') return [];
  const nodes: ReadRun = ({ values }) => values[`${metric.name} count`];
  const name = metric.shape === 'number' ? 'operations' : 'operations per node';
  const read: ReadRun = (run) => run.conditions && run.conditions.operations / (nodes(run) ?? 1);
  return [
    { name: 'processes (the divisor of "per node")', setBy: POPULATION, read: nodes },
    { name, setBy: ['workload', 'script', 'duration'], read },
  ];
}

function describeDifferences(sweep: Sweep, measures: readonly Measure[]): readonly string[] {
  const differs = ({ setBy, read }: Quantity) => !varies(sweep, setBy) && findRise(sweep.cells, read) !== null;
  // A factor that changes the initial processes counts some of them, such as the superpeers.
  const isSize = new Set(sweep.cells.flatMap(({ runs }) => runs[0]?.conditions?.initial ?? [])).size > 1;
  const found = [isSize ? [] : [LIVE], ...measures.map(listQuantities)].flatMap((each) => each.find(differs) ?? []);
  if (found.length === 0) return [];
  const rise = findRise(sweep.cells, found[0].read);
  const cells = sweep.cells.filter((cell) => rise?.includes(cell));
  const parts = found
    .filter(({ read }) => findRise(cells, read))
    .map(({ name, read }) => `${name} ${cells.map((cell) => formatNumber(meanOf(cell, read), 2)).join(' → ')}`);
  const [from, to] = cells.map(({ cell }) => cell);
  const where = `${from.name} and ${to.levels.length > 1 ? to.name : to.levels[sweep.factor].label}`;
  const { advice = 'This may explain part of the results.' } = found[0];
  return [`Also differs between ${where}: ${[...new Set(parts)].join('; ')}. ${advice}`];
}

// What hides an effect

/** A cell that depends on a fallback looks as robust as one that does not need it. */
function describeFallback(sweep: Sweep): readonly string[] {
  const listRescued = ({ runs }: CellResult) => runs.flatMap(({ conditions }) => conditions?.fallback ?? []);
  const worst = sweep.cells.reduce((a, b) => (listRescued(b).length > listRescued(a).length ? b : a));
  const rescued = listRescued(worst);
  if (rescued.length === 0 || !varies(sweep, rescued[0].hides)) return [];
  return [`In ${rescued.length} of ${counted(worst.runs.length, 'run')} (${worst.cell.name}), ${rescued[0].text}`];
}

/** A part of the work is done while a partition lasts, so the recovery from a longer one may look faster. */
function describeShiftedClock(sweep: Sweep, measures: readonly Measure[]): readonly string[] {
  if (!varies(sweep, ['for'])) return [];
  return measures.flatMap(({ name }) => {
    const startUs: ReadRun = ({ conditions }) => conditions?.clockStartsUs[name];
    const rise = findRise(sweep.cells, startUs) ?? [];
    const [earlyUs, lateUs] = rise.map((cell) => meanOf(cell, ({ values }) => values[name]));
    // A time of 0 has its own warning.
    if (!(lateUs > 0 && earlyUs > NOTABLE_RATIO * lateUs)) return [];
    const [early, late] = rise.map((each) => `${formatValue(meanOf(each, startUs), 'us')} (${each.cell.name})`);
    const advice = 'To count from the start of the fault, begin the deadline there, as in "stable within 2m of 20s".';
    return `The clock of "${name}" starts at ${early} and at ${late}, when the fault ends. ${advice}`;
  });
}

/** A time of 0 has its own warning. */
function describeLateClock(cells: readonly CellResult[], measures: readonly Measure[]): readonly string[] {
  const runs = cells.flatMap((cell) => cell.runs);
  const late = runs.flatMap(({ conditions, values }) => conditions?.lateClocks.filter((key) => values[key] > 0) ?? []);
  const names = measures.flatMap(({ name }) => (late.includes(name) ? `"${name}"` : [])).join(' and ');
  if (names === '') return [];
  const advice = 'To time a repair, use a crash without restart or churn.';
  return [`The clock of ${names} starts at the last restart, join, departure or end of a pause. ${advice}`];
}

// Defaults of the model

/** A default that absorbs some kind of stress. */
interface ModelDefault {
  /** How much stress it has absorbed in a run. */
  readonly stress: ReadRun;
  /** The keys that raise the stress. */
  readonly raisedBy: readonly string[];
  /** The measures that users expect to suffer from it. */
  readonly affects: (measure: Measure) => boolean;
  /** The keys that lose their main effect through this default. */
  readonly mutes: readonly string[];
  readonly text: string;
}

const isLatency = ({ name, unit }: Measure) => unit === 'us' && name.includes(' latency');
const isShare = ({ unit, metric }: Measure) => unit === 'ratio' && Boolean(metric?.shareOf || metric?.countsTrials);
const isLoad = ({ metric }: Measure) =>
  Boolean(metric?.isLoad || metric?.isThroughput || metric?.kind === 'server' || metric?.kind === 'throughput');

const CLIENTS = ['nodes', 'users'];

const DEFAULTS: readonly ModelDefault[] = [
  {
    stress: ({ conditions }) => (conditions?.hasTotalRates ? conditions.initial : undefined),
    raisedBy: CLIENTS,
    affects: (measure) => isLatency(measure) || isLoad(measure),
    mutes: [],
    text: 'The workload is for all nodes together, so more nodes make no more requests. For a load that grows with them, add `per: node` to its entries.',
  },
  {
    stress: ({ conditions }) => (conditions?.isUnlimited ? conditions.operations : undefined),
    raisedBy: ['workload', ...CLIENTS],
    affects: isLatency,
    mutes: ['fileSize', 'size'],
    text: "Processes and links have unlimited capacity here, so load causes no delay, except in a protocol's own queues. To limit them, set `processing.time` and `network.bandwidth`.",
  },
  {
    stress: ({ conditions }) => conditions?.retransmitted,
    raisedBy: ['loss', 'bursts'],
    affects: isShare,
    mutes: [],
    text: 'TCP retransmits the lost packets of a request until it times out, which hides loss. To turn that off, set `network.requests.transport: udp`.',
  },
  {
    stress: ({ conditions }) => conditions?.refused,
    raisedBy: ['churn', 'crash'],
    affects: isLatency,
    mutes: ['rpc', 'client', 'request', 'ping', 'health', 'database', 'gateway'].map((kind) => `${kind}Timeout`),
    text: 'The host of a crashed process refuses requests at once, so they cost no timeout. For silent crashes, use the fault `crashHost`, or `crashHosts` in `churn`.',
  },
];

function describeDefaults(sweeps: readonly Sweep[], measures: readonly Measure[]): readonly string[] {
  const applies = (each: ModelDefault) => isMuted(each, sweeps, measures) || isStressFree(each, sweeps, measures);
  return DEFAULTS.filter(applies).map(({ text }) => text);
}

/** Only the two largest levels count, since a timeout that is too short has other effects. */
function isMuted({ mutes, stress }: ModelDefault, sweeps: readonly Sweep[], measures: readonly Measure[]): boolean {
  const isFlat = ({ cells, factor }: Sweep) => {
    const size = ({ cell }: CellResult) => cell.levels[factor].number ?? 0;
    const largest = cells.toSorted((a, b) => size(a) - size(b)).slice(-2);
    const flat = measures.flatMap(({ unit }, index) => (unit === 'us' ? costsNothing(largest, index, unit) : []));
    return meanOf(largest[1], stress) > 0 && (flat.length === 0 || flat.includes(true));
  };
  return holdsForAll(sweeps.filter((sweep) => varies(sweep, mutes)).map(isFlat));
}

function isStressFree(
  { raisedBy, stress, affects }: ModelDefault,
  sweeps: readonly Sweep[],
  measures: readonly Measure[],
) {
  const rises = sweeps.map((sweep) => (varies(sweep, raisedBy) ? findRise(sweep.cells, stress) : null));
  const check = (cells: readonly CellResult[]) =>
    measures.flatMap((measure, index) => (affects(measure) ? costsNothing(cells, index, measure.unit) : []));
  return holdsForAll(rises.flatMap((cells) => (cells ? check(cells) : [])));
}

function costsNothing(pair: readonly CellResult[], measure: number, unit: string): boolean {
  const [from, to] = pair.map(({ estimates }) => estimates[measure]?.mean ?? Number.NaN);
  return unit === 'ratio' ? Math.abs(to - from) < NOTABLE_SHARE : to < NOTABLE_RATIO * from;
}

/** A note needs evidence, so this is false for none. */
const holdsForAll = (checks: readonly boolean[]) => checks.length > 0 && checks.every(Boolean);
