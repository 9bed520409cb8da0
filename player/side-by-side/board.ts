/**
 * The view model of several runs at one moment, for both UIs and for the table: a row for each run.
 *
 * The shares of a row are those of its report: of the measured time, or of each side during a partition.
 * Only after a fault by the user, which no scenario has planned, do they begin with that fault.
 */
import { firstIndex, sumOf } from '../../sim/base/collections.ts';
import { formatDuration } from '../../sim/base/time.ts';
import { hasLedger } from '../../sim/contract/ledger.ts';
import { hasJudge } from '../../sim/contract/no-judge.ts';
import type { Plan } from '../../sim/index.ts';
import { findSide, outlastsSplit, type Split } from '../../sim/observers/recovery/splits.ts';
import type { RequestCounts } from '../../sim/report/requests.ts';
import { overdueAfterUs } from '../../sim/scenario/deadlines.ts';
import { isInWindow, measuredTime } from '../../sim/scenario/measured.ts';
import type { TimeWindow } from '../../sim/scenario/plan.ts';
import { describeSpared, describeVictims, groupServers } from './crashes.ts';
import {
  countRequests,
  describeEarlier,
  describeFailures,
  describeNotStored,
  describeOutage,
  describeServers,
  formatRange,
} from './facts.ts';
import { CONDITIONS, listHostsBySide } from './fairness.ts';
import { type Faults, nameSides, readFaults } from './faults.ts';
import { formatTime } from './format.ts';
import type { Cell } from './marks.ts';
import type { Experiment, Runs } from './runs.ts';
import { fillCells, type Phase, planPhases, wasOvertaken } from './strip.ts';
import { resultAt, type SplitReading, type Track, type TrackedRequest } from './track.ts';
import { describeVariant, groupTraits, type TraitGroup } from './traits.ts';

export interface Board {
  readonly title: string;
  /** What varies: `5 systems`. */
  readonly subject: string;
  readonly nowUs: number;
  /** What has happened to all runs. */
  readonly faults: readonly string[];
  /** What the faults mean for all rows together. */
  readonly remarks: readonly string[];
  /** Whether hosts, faults and requests have been the same so far. */
  readonly isFair: boolean;
  /** That, or from when they differ, and which seed the runs have. */
  readonly conditions: readonly string[];
  readonly phases: readonly (Phase & { readonly name: string })[];
  /** The requests that the shares count: `Requests from 1:00 to 1:30`. */
  readonly period: string;
  readonly rows: readonly BoardRow[];
  /** The traits in which runs of one system differ. */
  readonly traits: readonly TraitGroup[];
  /** False if no judge knows whether a result is correct. */
  readonly isJudged: boolean;
  /** What the two kinds of failures mean in these runs. */
  readonly meanings: { readonly wrong: string; readonly noResult: string };
}

export interface BoardRow {
  readonly label: string;
  /** Empty if the label names it. */
  readonly variant: string;
  /** One for each side of a partition, or else one for all clients. */
  readonly strips: readonly Strip[];
  /** The time in which the requests began that the strips' counts are of. */
  readonly period: TimeWindow;
  /** Of the measured time, as in the run's report. */
  readonly measured: RequestCounts;
  /** The most important first. */
  readonly facts: readonly string[];
}

export interface Strip {
  /** Empty for all clients. */
  readonly side: string;
  /** For each phase. */
  readonly cells: readonly (readonly Cell[])[];
  readonly counts: RequestCounts;
}

/** One run at the moment of the board. */
interface Moment {
  readonly track: Track;
  readonly plan: Plan;
  /** Earlier than the board's, if this run has ended. */
  readonly nowUs: number;
  /** Those that have begun. */
  readonly requests: readonly TrackedRequest[];
  readonly faults: Faults;
  /** Null unless the row has a strip for each side. */
  readonly sides: SplitReading | null;
  readonly period: TimeWindow;
}

const MAX_SIDES = 3;
const MAX_CRASHES = 3;
/** The choice of the host decides which systems lose a server. */
const ONE_CRASH = 'This is no ranking: another crashed host, or a partition, may harm other rows.';

/** From the first request until the last. */
export function findShownTime({ runs }: Experiment): TimeWindow {
  const windows = runs.map(({ plan: { workload, actions, durationUs, coolDownUs = 0 }, limitUs }) => {
    const starts = [...workload.map(({ fromUs }) => fromUs), ...actions.map(({ atUs }) => atUs)];
    const ends = [
      durationUs - coolDownUs,
      ...workload.map(({ untilUs }) => untilUs),
      ...actions.map(({ atUs }) => atUs + 1),
    ];
    const untilUs = Math.min(
      limitUs,
      ends.reduce((a, b) => Math.max(a, b)),
    );
    const fromUs = starts.reduce((a, b) => Math.min(a, b), Infinity);
    return { fromUs: fromUs < untilUs ? fromUs : 0, untilUs };
  });
  return {
    fromUs: Math.min(...windows.map(({ fromUs }) => fromUs)),
    untilUs: Math.max(...windows.map(({ untilUs }) => untilUs)),
  };
}

/** @param step one that all runs have reached. @param cells the most that a strip may have, with its borders. */
export function buildBoard(runs: Runs, step: number, cells: number): Board {
  const { experiment } = runs;
  const nowUs = runs.timeOf(step);
  const shown = findShownTime(experiment);
  const moments = runs.tracks.map((track) => readMoment(runs, track, step, shown));
  const plans = moments.map(({ plan }) => plan);
  const faults = findCommon(moments.map((each) => each.faults.sentences));
  const period = findCommon(moments.map((each) => describePeriod(each, shown)));
  const phases = namePhases(moments, shown, cells);
  const differences = describeDifferences(runs, nowUs);
  const hasServers = runs.tracks.some(({ simulation }) => groupServers(simulation).size > 0);
  const hasSeveralSystems = findCommon(plans.map(({ system }) => system.name)) === null;
  const isCrash = moments.every((each) => each.faults.noun === 'host down');
  const rows = moments.map((moment, index) => {
    const own = [
      ...(faults === null ? moment.faults.sentences : []),
      ...(period === null ? [`${describePeriod(moment, shown)}.`] : []),
    ];
    return buildRow(experiment.runs[index].label, moment, { phases, own, plans, hasServers });
  });
  const isJudged = plans.every(({ system }) => hasJudge(system));
  const course = faults?.length === 1 && isJudged ? describeCourse(moments, rows) : [];
  const common = faults?.length === 0 ? ['No fault so far.'] : (faults ?? ['Each row names its own faults.']);
  return {
    title: experiment.title,
    subject: describeSubject(experiment),
    nowUs,
    faults: common,
    remarks: hasServers && hasSeveralSystems && isCrash ? [ONE_CRASH] : course,
    isFair: differences.length === 0,
    conditions: [
      ...(differences.length === 0 ? ['Same hosts, faults and requests in each run.'] : differences),
      describeSeeds(plans),
    ],
    phases,
    period: period ?? 'Each row has its own period',
    rows,
    traits: groupTraits(experiment.runs),
    isJudged,
    meanings: describeMeanings(plans),
  };
}

/** Null unless all values are equal. */
function findCommon<T>(values: readonly T[]): T | null {
  return new Set(values.map((value) => JSON.stringify(value))).size === 1 ? values[0] : null;
}

/** For a partition that has healed: the range of all runs before, during and after it. It names no run. */
function describeCourse(moments: readonly Moment[], rows: readonly BoardRow[]): readonly string[] {
  const untilUs = findCommon(
    moments.map(({ sides }) => (sides?.split.sides.length === 2 ? sides.split.untilUs : null)),
  );
  if (untilUs == null) return [];
  const formatWhere = (isIn: (request: TrackedRequest, moment: Moment) => boolean) =>
    formatRange(
      moments.map((moment) =>
        countRequests(
          moment.requests.filter((request) => isIn(request, moment)),
          moment.nowUs,
        ),
      ),
    );
  const [before, during, after] = [
    formatWhere((request, { period }) => request.startUs < period.fromUs && !wasOvertaken(request, period.fromUs)),
    formatRange(
      rows.map(({ strips }) => ({
        correct: sumOf(strips, ({ counts }) => counts.correct),
        total: sumOf(strips, ({ counts }) => counts.total),
      })),
    ),
    formatWhere(({ startUs }) => startUs >= untilUs),
  ];
  if (before === null || during === null || after === null) return [];
  return [`Failures in each run, both sides: ${before} before, ${during} during, ${after} after.`];
}

function readMoment(runs: Runs, track: Track, step: number, shown: TimeWindow): Moment {
  const { plan } = track.simulation;
  const nowUs = Math.min(runs.timeOf(step), track.simulation.nowUs);
  const requests = track.requests.slice(
    0,
    firstIndex(track.requests.length, (index) => track.requests[index].startUs > nowUs),
  );
  const faults = readFaults(track, step, nowUs);
  const sides = chooseSides(track.readings[step], requests, faults);
  const measured = measuredTime(plan);
  const injected = runs.injections.find(({ timeUs }) => timeUs <= nowUs);
  let period = nowUs < measured.fromUs ? { fromUs: shown.fromUs, untilUs: measured.fromUs } : measured;
  if (injected !== undefined) period = { fromUs: injected.timeUs, untilUs: Infinity };
  if (sides !== null) period = { fromUs: sides.split.sinceUs, untilUs: sides.split.untilUs ?? Infinity };
  return { track, plan, nowUs, requests, faults, sides, period };
}

/** A partition that has healed keeps its sides only as long as it is the only fault. */
function chooseSides(
  reading: SplitReading | null,
  requests: readonly TrackedRequest[],
  faults: Faults,
): SplitReading | null {
  if (reading === null || reading.split.sides.length > MAX_SIDES) return null;
  const { split } = reading;
  const isSubject = split.untilUs === null || (faults.noun === 'partition' && faults.window.fromUs === split.sinceUs);
  return isSubject && requests.every(({ client }) => client !== null && findSide(split, client) >= 0) ? reading : null;
}

function describePeriod({ period, nowUs }: Moment, shown: TimeWindow): string {
  const fromUs = Math.max(period.fromUs, shown.fromUs);
  const untilUs = Math.max(fromUs, Math.min(period.untilUs, shown.untilUs, nowUs));
  return `Requests from ${formatTime(fromUs)} to ${formatTime(untilUs)}`;
}

/** The measured time has its borders from the start, so that the strips need not move when a planned fault begins. */
function namePhases(moments: readonly Moment[], shown: TimeWindow, cells: number): Board['phases'] {
  const windows = moments.map(({ faults }) => faults.window).filter(({ fromUs }) => fromUs < Infinity);
  const fromUs = Math.min(...windows.map((window) => window.fromUs));
  const untilUs = Math.max(...windows.map((window) => window.untilUs));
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

interface RowContext {
  readonly phases: readonly Phase[];
  /** What the head of the board cannot say for all rows. */
  readonly own: readonly string[];
  readonly plans: readonly Plan[];
  /** Whether any run has servers. */
  readonly hasServers: boolean;
}

function buildRow(label: string, moment: Moment, { phases, own, plans, hasServers }: RowContext): BoardRow {
  const { track, plan, nowUs, requests, faults, sides, period } = moment;
  const { simulation } = track;
  const faultUs = faults.window.fromUs;
  const inWindow = (window: TimeWindow) => requests.filter(({ startUs }) => isInWindow(startUs, window));
  const counted = inWindow(period).filter((request) => sides === null || !outlasts(request, sides.split, nowUs));
  const names = sides === null ? [''] : nameSides(listHostsBySide(sides.split, simulation));
  const strips = names.map((side, index) => {
    const ofSide =
      sides === null ? requests : requests.filter(({ client }) => findSide(sides.split, client ?? -1) === index);
    return {
      side,
      cells: fillCells(ofSide, phases, nowUs, faults.window),
      counts: sides?.scores[index] ?? countRequests(counted, nowUs),
    };
  });
  const failures = describeFailures(counted, nowUs, plan);
  const earlier = describeEarlier(requests, faultUs, nowUs, countRequests(counted, nowUs));
  const measured = countRequests(inWindow(measuredTime(plan)), nowUs);
  const hasBroken = simulation.contractViolation !== null && nowUs === simulation.nowUs;
  return {
    label,
    variant: label.split(', ').includes(plan.variant) ? '' : plan.variant,
    strips,
    period,
    measured: hasJudge(plan.system) ? measured : { ...measured, judged: false },
    facts: [
      ...(hasBroken ? [`A contract violation ended this run at ${formatTime(nowUs)}.`] : []),
      ...(requests.length === 0 && nowUs > 0 && plan.workload.length === 0 ? ['No requests so far.'] : []),
      ...own,
      ...earlier.standing,
      ...new Set(faults.crashes.slice(0, MAX_CRASHES).map((crash) => describeVictims(crash, track, hasServers))),
      ...(sides === null && faults.isSingle && earlier.standing.length === 0
        ? describeOutage(requests, faultUs, nowUs)
        : []),
      ...failures.slice(0, 1),
      ...(sides === null ? [] : describeServers(sides.split, names, simulation)),
      ...describeVariant(plan, plans),
      ...earlier.others,
      ...failures.slice(1, 2),
      ...(faults.crashes.length === 0 ? [] : describeSpared(track, nowUs)),
      ...failures.slice(2),
      ...describeNotStored(counted, nowUs),
    ],
  };
}

/** As in the report: what the heal has ended does not count for a side. */
function outlasts(request: TrackedRequest, split: Split, nowUs: number): boolean {
  const hasNoResult = resultAt(request, nowUs).class === 'noResult';
  return (request.end?.us ?? Infinity) > (split.untilUs ?? 0) && outlastsSplit(split, request.dueUs, hasNoResult);
}

function describeSubject({ factors, runs }: Experiment): string {
  const [factor] = factors;
  if (factors.length > 1) return `${runs.length} runs by ${factors.join(', ')}`;
  const isNoun = ['system', 'variant', 'fault', 'seed'].includes(factor);
  const what = isNoun ? `${runs.length} ${factor}s` : `${runs.length} values of ${factor}`;
  const system = findCommon(runs.map(({ plan }) => plan.system.name));
  return system === null ? what : `${what} in the system ${system}`;
}

function describeDifferences({ differsFromUs }: Runs, nowUs: number): readonly string[] {
  return CONDITIONS.flatMap((condition) => {
    const us = differsFromUs[condition] ?? Infinity;
    return us <= nowUs ? `The ${condition} differ from ${formatTime(us)} on.` : [];
  });
}

function describeSeeds(plans: readonly Plan[]): string {
  const seed = findCommon(plans.map((plan) => plan.seed));
  return seed === null ? 'Each row is one seed.' : `This is one seed (${seed}).`;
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
