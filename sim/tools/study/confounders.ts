/** Why right numbers may suggest a wrong conclusion: a second variable, a late clock, or a default of the model. */
import { groupBy, sumOf } from '../../base/collections.ts';
import { formatNumber } from '../../base/format.ts';
import type { Measure } from '../../scenario/language/measures.ts';
import type { CellResult } from './results.ts';
import type { RunResult } from './run.ts';
import type { Study } from './study.ts';

/** Numbers differ from this ratio on, and shares from this distance. */
const [NOTABLE_RATIO, NOTABLE_SHARE] = [1.1, 0.02];

type Read = (run: RunResult) => number | undefined;
/** Cells of one scenario that differ in one factor, and the paths that it edits. */
type Sweep = { readonly factor: number; readonly cells: readonly CellResult[]; readonly paths: readonly string[] };
/** It needs no mention if the factor has a path that `setBy` matches. */
type Quantity = { readonly name: string; readonly setBy: RegExp; readonly read: Read };

const POPULATION = /^(nodes|participants)|^(faults|script)\b(.*\.(crash|crashHost|leave|join|scale)\b|[.\d]*$)/;
const LIVE: Quantity = { name: 'mean live processes', setBy: POPULATION, read: (run) => run.conditions?.live };

/** Applies if a `path` raises the `stress` at no cost in that `unit`, or if a path that it `mutes` has no effect. */
type Assumption = { path: RegExp; mutes?: RegExp; unit: 'us' | 'ratio'; stress: Read; text: string };

const ASSUMPTIONS: readonly Assumption[] = [
  {
    path: /^workload\b.*\.(rate|every|clients|think)\b/,
    mutes: /files?\.?size$/i,
    unit: 'us',
    stress: ({ conditions }) => (conditions?.isUnlimited ? conditions.operations : undefined),
    text: "Processes and links have unlimited capacity here, so load causes no delay, except in a protocol's own queues. To limit them, set `processing.time` and `network.bandwidth`.",
  },
  {
    path: /\.loss$/,
    unit: 'ratio',
    stress: ({ conditions }) => conditions?.retransmitted,
    text: 'TCP retransmits the lost packets of a request until it times out, which hides loss. To turn that off, set `network.requests.transport: udp`.',
  },
  {
    path: /^churn\b|\.crash\b/,
    mutes: /(rpc|client|request|ping|health)Timeout$/,
    unit: 'us',
    stress: ({ conditions }) => conditions?.refused,
    text: 'The host of a crashed process refuses requests at once, so they cost no timeout. For silent crashes, use the fault `crashHost`, or `crashHosts` in `churn`.',
  },
];

/** At most two notes. A journal from before 0.17.0 lacks the data for most. */
export function describeConfounders({ factors, measures }: Study, all: readonly CellResult[]): readonly string[] {
  const sweeps = factors.flatMap(({ levels }, factor) => {
    const paths = levels.flatMap(({ edits }) => edits.map(({ path }) => path));
    const groups = groupBy(all, ({ cell }) => JSON.stringify([cell.scenario, cell.levels.toSpliced(factor, 1)]));
    return [...groups.values()].flatMap((cells) => (paths.length > 0 && cells[1] ? { factor, cells, paths } : []));
  });
  const differs = sweeps.flatMap((sweep) => describeDifferences(sweep, measures)).slice(0, 1);
  const assumed = ASSUMPTIONS.filter((each) => applies(each, sweeps, measures)).map(({ text }) => text);
  return [...differs, ...describeLateClock(all, measures), ...assumed].slice(0, 2);
}

const edits = ({ paths }: Sweep, pattern: RegExp) => paths.some((path) => pattern.test(path));

function meanOf({ runs }: CellResult, read: Read): number {
  const values = runs.flatMap((run) => read(run) ?? []);
  return sumOf(values, Number) / values.length;
}

/** The cells with the least and the most, if they differ notably, and no seed has the opposite order. */
function findRise({ cells }: Sweep, read: Read): readonly CellResult[] | null {
  const sorted = cells.filter((cell) => meanOf(cell, read) >= 0).sort((a, b) => meanOf(a, read) - meanOf(b, read));
  const [low, high] = [sorted[0], sorted.at(-1)];
  if (high === undefined || meanOf(high, read) <= NOTABLE_RATIO * meanOf(low, read)) return null;
  const bySeed = new Map(low.runs.map((run) => [run.seed, read(run)]));
  return high.runs.some((run) => Number(read(run)) < Number(bySeed.get(run.seed))) ? null : [low, high];
}

function applies({ path, mutes, unit, stress }: Assumption, sweeps: readonly Sweep[], measures: readonly Measure[]) {
  const isMuted = ({ cells }: Sweep) =>
    meanOf(cells[0], stress) > 0 && groupBy(cells, ({ runs }) => runs.map((run) => run.fingerprint).join()).size === 1;
  const muted = sweeps.flatMap((sweep) => (mutes && edits(sweep, mutes) ? isMuted(sweep) : []));
  const rises = sweeps.map((sweep) => edits(sweep, path) && findRise(sweep, stress)).filter((rise) => !!rise);
  const free = measures.flatMap(({ metric, name, unit: own }, index) => {
    if (own !== unit || !(name.includes(' latency') || metric?.shareOf || metric?.countsTrials)) return [];
    const means = rises.map((cells) => cells.map(({ estimates }) => estimates[index]?.mean ?? Number.NaN));
    return means.map(([from, to]) => (unit === 'us' ? to < NOTABLE_RATIO * from : Math.abs(to - from) < NOTABLE_SHARE));
  });
  return [muted, free].some((results) => results.length > 0 && results.every(Boolean));
}

function listQuantities({ metric }: Measure): readonly Quantity[] {
  const own = metric?.dependsOn;
  if (own !== undefined) return [{ ...own, read: ({ conditions }) => conditions?.own[own.name] }];
  if (metric?.kind !== 'traffic') return [];
  const nodes: Read = ({ values }) => values[`${metric.name} count`];
  const name = metric.shape === 'number' ? 'operations' : 'operations per node';
  const read: Read = (run) => run.conditions && run.conditions.operations / (nodes(run) ?? 1);
  return [
    { name: 'processes (the divisor of "per node")', setBy: POPULATION, read: nodes },
    { name, setBy: /^(workload|script|duration)/, read },
  ];
}

function describeDifferences(sweep: Sweep, measures: readonly Measure[]): readonly string[] {
  const differs = ({ setBy, read }: Quantity) => !edits(sweep, setBy) && findRise(sweep, read) !== null;
  // A factor that changes the initial processes counts some of them, such as the superpeers.
  const isSize = new Set(sweep.cells.flatMap(({ runs }) => runs[0]?.conditions?.initial ?? [])).size > 1;
  const found = [isSize ? [] : [LIVE], ...measures.map(listQuantities)].flatMap((each) => each.find(differs) ?? []);
  const rise = found.length > 0 && findRise(sweep, found[0].read);
  if (!rise) return [];
  const cells = sweep.cells.filter((cell) => rise.includes(cell));
  const parts = found
    .filter(({ read }) => findRise({ ...sweep, cells }, read))
    .map(({ name, read }) => `${name} ${cells.map((cell) => formatNumber(meanOf(cell, read), 2)).join(' → ')}`);
  const [from, to] = [cells[0].cell.name, cells[1].cell.levels[sweep.factor].label];
  const where = `${from} and ${cells[0].cell.levels.length > 1 ? cells[1].cell.name : to}`;
  return [`Also differs between ${where}: ${[...new Set(parts)].join('; ')}. This may explain part of the results.`];
}

/** A time of 0 has its own warning. */
function describeLateClock(cells: readonly CellResult[], measures: readonly Measure[]): readonly string[] {
  const runs = cells.flatMap((cell) => cell.runs);
  const late = runs.flatMap(({ conditions, values }) => conditions?.lateClocks.filter((key) => values[key] > 0) ?? []);
  const names = measures.flatMap(({ name }) => (late.includes(name) ? `"${name}"` : [])).join(' and ');
  const advice = 'To time a repair, use a crash without restart or churn.';
  return names
    ? [`The clock of ${names} starts at the last restart, join, departure or end of a pause. ${advice}`]
    : [];
}
