/**
 * The view model of several runs at one moment, for both UIs and for the table: a row for each run.
 *
 * All rows count the same period: a partition that all runs have, by side, or else the time that all of them
 * measure. After a fault by the user, which no scenario has planned, the period begins with that fault.
 */
import { firstIndex, maxOf, minOf } from '../../sim/base/collections.ts';
import { formatDuration } from '../../sim/base/time.ts';
import { hasLedger } from '../../sim/contract/ledger.ts';
import { hasJudge } from '../../sim/contract/no-judge.ts';
import type { Plan } from '../../sim/index.ts';
import { findSide } from '../../sim/observers/recovery/splits.ts';
import { overdueAfterUs } from '../../sim/scenario/deadlines.ts';
import { measuredTime } from '../../sim/scenario/measured.ts';
import type { TimeWindow } from '../../sim/scenario/plan.ts';
import type { Moment } from './facts.ts';
import { readFaults } from './faults.ts';
import { formatTime } from './format.ts';
import { type BoardRow, buildRow } from './rows.ts';
import type { Experiment, Runs } from './runs.ts';
import { type Phase, planPhases } from './strip.ts';
import type { SplitReading, Track } from './track.ts';
import { describeTerms, groupTraits, nameVariant, type TraitGroup } from './traits.ts';

export interface Board {
  readonly title: string;
  /** What varies: `5 systems`. */
  readonly subject: string;
  readonly nowUs: number;
  /** What has happened to all runs. */
  readonly faults: readonly string[];
  /** How soon each system gives a peer up. */
  readonly terms: readonly string[];
  /** Whether the runs have had the same conditions so far. */
  readonly isFair: boolean;
  /** That, or how they differ, and what the rows cannot show. */
  readonly conditions: readonly string[];
  readonly phases: readonly (Phase & { readonly name: string })[];
  /** The requests that the shares count: `Requests from 1:00 to 1:30`. */
  readonly period: string;
  readonly window: TimeWindow;
  readonly rows: readonly BoardRow[];
  /** The traits in which runs of one system differ. */
  readonly traits: readonly TraitGroup[];
  /** False if no judge knows whether a result is correct. */
  readonly isJudged: boolean;
  /** What the two kinds of failures mean in these runs. */
  readonly meanings: { readonly wrong: string; readonly noResult: string };
}

const MAX_SIDES = 3;
/** The choice of the fault, and of the host that it hits, decides which systems suffer. */
const NO_RANKING = 'This is no ranking: try another fault.';

/** From the first request until the last. */
export function findShownTime({ runs }: Experiment): TimeWindow {
  const windows = runs.map(({ plan: { workload, actions, durationUs, coolDownUs = 0 }, limitUs }) => {
    const starts = [...workload.map(({ fromUs }) => fromUs), ...actions.map(({ atUs }) => atUs)];
    const ends = [...workload.map(({ untilUs }) => untilUs), ...actions.map(({ atUs }) => atUs + 1)];
    const untilUs = Math.min(limitUs, Math.max(durationUs - coolDownUs, maxOf(ends)));
    return { fromUs: minOf(starts) < untilUs ? minOf(starts) : 0, untilUs };
  });
  return enclose(windows);
}

function enclose(windows: readonly TimeWindow[]): TimeWindow {
  return { fromUs: minOf(windows.map(({ fromUs }) => fromUs)), untilUs: maxOf(windows.map(({ untilUs }) => untilUs)) };
}

/** @param step one that all runs have reached. @param cells the most that a strip may have, with its borders. */
export function buildBoard(runs: Runs, step: number, cells: number): Board {
  const { experiment } = runs;
  const nowUs = runs.timeOf(step);
  const shown = findShownTime(experiment);
  const moments = runs.tracks.map((track) => readMoment(track, step, nowUs));
  const plans = moments.map(({ plan }) => plan);
  const faults = findCommon(moments.map((each) => each.faults.sentences));
  const sides = moments.map((moment) => chooseSides(moment, step));
  const split = findCommon(sides.map((each) => each && { fromUs: each.split.sinceUs, untilUs: each.split.untilUs }));
  const period = split ? { ...split, untilUs: split.untilUs ?? Infinity } : choosePeriod(runs, plans, nowUs, shown);
  const fromUs = Math.max(period.fromUs, shown.fromUs);
  const untilUs = Math.max(fromUs, Math.min(period.untilUs, shown.untilUs, nowUs));
  const phases = namePhases(moments, shown, cells);
  const differences = describeDifferences(runs, nowUs);
  const hasSeveralSystems = findCommon(plans.map(({ system }) => system.name)) === null;
  const seed = findCommon(plans.map((plan) => plan.seed));
  const steps = [fromUs, untilUs].map((us) => Math.min(step, runs.stepAt(us)));
  const rows = moments.map((moment, index) => {
    const { label } = experiment.runs[index];
    const own = [...nameVariant(moment.plan, plans, label), ...(faults === null ? moment.faults.sentences : [])];
    return buildRow(moment, { label, own, sides: split && sides[index], period, steps, phases, hasSeveralSystems });
  });
  return {
    title: experiment.title,
    subject: describeSubject(experiment),
    nowUs,
    faults: faults?.length === 0 ? ['No fault so far.'] : (faults ?? ['Each row names its own faults.']),
    terms: describeTerms(experiment.runs),
    isFair: differences.length === 0,
    conditions: [
      ...(differences.length === 0 ? ['Same conditions.'] : differences),
      seed === null ? 'Each row is one seed.' : `One seed (${seed}).`,
      ...(hasSeveralSystems && faults?.length !== 0 ? [NO_RANKING] : []),
    ],
    phases,
    period: `Requests from ${formatTime(fromUs)} to ${formatTime(untilUs)}`,
    window: period,
    rows,
    traits: groupTraits(experiment.runs),
    isJudged: plans.every(({ system }) => hasJudge(system)),
    meanings: describeMeanings(plans),
  };
}

/** Null unless all values are equal. */
function findCommon<T>(values: readonly T[]): T | null {
  return new Set(values.map((value) => JSON.stringify(value))).size === 1 ? values[0] : null;
}

function readMoment(track: Track, step: number, timeUs: number): Moment {
  const nowUs = Math.min(timeUs, track.simulation.nowUs);
  const begun = firstIndex(track.requests.length, (index) => track.requests[index].startUs > nowUs);
  const requests = track.requests.slice(0, begun);
  return { track, plan: track.simulation.plan, nowUs, requests, faults: readFaults(track, step, nowUs) };
}

/** A partition that has healed keeps its sides only as long as it is the only fault. */
function chooseSides({ track, requests, faults }: Moment, step: number): SplitReading | null {
  const reading = track.readings[step];
  if (reading === null || reading.split.sides.length > MAX_SIDES) return null;
  const { split } = reading;
  const isSubject = split.untilUs === null || (faults.noun === 'partition' && faults.window.fromUs === split.sinceUs);
  return isSubject && requests.every(({ client }) => client !== null && findSide(split, client) >= 0) ? reading : null;
}

/** Without a time that all runs measure, and until it begins, all requests count. */
function choosePeriod({ injections }: Runs, plans: readonly Plan[], nowUs: number, shown: TimeWindow): TimeWindow {
  const injected = injections.find(({ timeUs }) => timeUs <= nowUs);
  if (injected !== undefined) return { fromUs: injected.timeUs, untilUs: Infinity };
  const windows = plans.map(measuredTime);
  const fromUs = maxOf(windows.map((each) => each.fromUs));
  const untilUs = minOf(windows.map((each) => each.untilUs));
  return fromUs < untilUs && fromUs <= nowUs ? { fromUs, untilUs } : { fromUs: shown.fromUs, untilUs: Infinity };
}

/** The measured time has its borders from the start, so that the strips need not move when a planned fault begins. */
function namePhases(moments: readonly Moment[], shown: TimeWindow, cells: number): Board['phases'] {
  const windows = moments.map(({ faults }) => faults.window).filter(({ fromUs }) => fromUs < Infinity);
  const { fromUs, untilUs } = enclose(windows);
  const noun = findCommon(moments.flatMap(({ faults }) => faults.noun || [])) ?? 'faults';
  const measured = findCommon(moments.map(({ plan }) => measuredTime(plan)));
  const borders = [fromUs, untilUs, ...(measured === null ? [] : [measured.fromUs, measured.untilUs])];
  let previous = '';
  return planPhases(shown, borders, cells).map((phase) => {
    const name =
      windows.length === 0 ? '' : phase.untilUs <= fromUs ? 'before' : phase.fromUs >= untilUs ? 'after' : noun;
    const isRepeated = name === previous;
    previous = name;
    return { ...phase, name: isRepeated ? '' : name };
  });
}

function describeSubject({ factors, runs }: Experiment): string {
  const [factor] = factors;
  if (factors.length > 1) return `${runs.length} runs by ${factors.join(', ')}`;
  const isNoun = ['system', 'variant', 'fault', 'seed'].includes(factor);
  const what = isNoun ? `${runs.length} ${factor}s` : `${runs.length} values of ${factor}`;
  const system = findCommon(runs.map(({ plan }) => plan.system.name));
  return system === null ? what : `${what} in the system ${system}`;
}

function describeDifferences({ differsFromUs, unequal }: Runs, nowUs: number): readonly string[] {
  const begun = Object.entries(differsFromUs).filter(([, us]) => us <= nowUs);
  return [
    ...begun.map(([subject, us]) => `The ${subject} differ from ${formatTime(us)} on.`).reverse(),
    ...unequal.flatMap(({ subject, name }) => (subject === null ? `The runs differ in their ${name}.` : [])),
  ];
}

function describeMeanings(plans: readonly Plan[]): Board['meanings'] {
  const boundsUs = plans.flatMap((plan) => plan.workload.map(({ operation }) => overdueAfterUs(plan, operation)));
  const boundUs = findCommon(boundsUs) ?? Infinity;
  return {
    wrong: plans.every(({ system }) => hasLedger(system)) ? 'a false answer' : 'by its own judge',
    noResult:
      boundUs < Infinity ? `an error, or no response in ${formatDuration(boundUs)}` : 'an error, or no response',
  };
}
