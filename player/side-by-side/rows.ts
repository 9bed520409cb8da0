/** One row of the board: the shares of a run, their price, and its main cause of failures. */
import { sumOf } from '../../sim/base/collections.ts';
import { hasJudge } from '../../sim/contract/no-judge.ts';
import { findSide, outlastsSplit, type Split } from '../../sim/observers/recovery/splits.ts';
import type { RequestCounts } from '../../sim/report/requests.ts';
import { nameSide } from '../../sim/report/sides.ts';
import { isInWindow, measuredTime } from '../../sim/scenario/measured.ts';
import type { TimeWindow } from '../../sim/scenario/plan.ts';
import { describeCauses } from './causes.ts';
import { describeSpared, describeVictims } from './crashes.ts';
import {
  countRequests,
  describeLastFailure,
  describeServers,
  type Moment,
  measureLatencyUs,
  measureMessages,
  NOTABLE_SHARE,
} from './facts.ts';
import { formatTime } from './format.ts';
import type { Cell } from './marks.ts';
import { fillCells, type Phase } from './strip.ts';
import { resultAt, type SplitReading, stopsProcesses, type TrackedRequest } from './track.ts';

export interface BoardRow {
  readonly label: string;
  /** One for each side of a partition, or else one for all clients. */
  readonly strips: readonly Strip[];
  /** Of the measured time, as in the run's report. */
  readonly measured: RequestCounts;
  /** The mean of the correct results in the period; null without any. */
  readonly latencyUs: number | null;
  /** What all processes have sent in the period, for each running peer and second. */
  readonly messages: number | null;
  /** What the head cannot say for all rows. */
  readonly own: readonly string[];
  /** One line: the main cause, and when the last request failed. */
  readonly cause: readonly string[];
  /** All else, the most important first. */
  readonly facts: readonly string[];
}

export interface Strip {
  /** Empty for all clients. */
  readonly side: string;
  /** For each phase. */
  readonly cells: readonly (readonly Cell[])[];
  readonly counts: RequestCounts;
}

interface RowContext {
  readonly label: string;
  readonly own: readonly string[];
  /** Null unless the row has a strip for each side. */
  readonly sides: SplitReading | null;
  readonly period: TimeWindow;
  /** The first and the last step of the period so far. */
  readonly steps: readonly number[];
  readonly phases: readonly Phase[];
  readonly hasSeveralSystems: boolean;
}

const MAX_STOPS = 3;

export function buildRow(moment: Moment, context: RowContext): BoardRow {
  const { label, own, sides, period, steps, phases, hasSeveralSystems } = context;
  const { track, plan, nowUs, requests, faults } = moment;
  const inWindow = (window: TimeWindow) => requests.filter(({ startUs }) => isInWindow(startUs, window));
  const counted = inWindow(period).filter((request) => sides === null || !outlasts(request, sides.split, nowUs));
  const names = sides === null ? [''] : sides.split.sides.map((_, side) => `side ${nameSide(side)}`);
  const strips = names.map((side, index) => {
    const ofSide =
      sides === null ? requests : requests.filter(({ client }) => findSide(sides.split, client ?? -1) === index);
    const counts = sides?.scores[index] ?? countRequests(counted, nowUs);
    return { side, cells: fillCells(ofSide, phases, nowUs, faults.window), counts };
  });
  const causes = describeCauses(counted, moment);
  const servers = sides === null ? [] : describeServers(sides.split, names, track.simulation);
  const victims = faults.stops.slice(0, MAX_STOPS).map((stop) => describeVictims(stop, track, hasSeveralSystems));
  const spared = faults.firings.some(({ kind }) => stopsProcesses(kind)) ? describeSpared(track, nowUs) : [];
  const failures = sumOf(strips, ({ counts }) => counts.wrong + counts.noResult);
  const isSideDown = strips.some(({ counts }) => counts.total > 0 && counts.correct === 0);
  const [main, ...facts] = new Set([
    ...describeState(moment),
    ...(isSideDown ? servers : []),
    ...(failures < NOTABLE_SHARE * counted.length ? [...spared, ...victims] : []),
    ...[causes, victims, servers, spared].flat(),
  ]);
  const measured = countRequests(inWindow(measuredTime(plan)), nowUs);
  return {
    label,
    strips,
    measured: hasJudge(plan.system) ? measured : { ...measured, judged: false },
    latencyUs: measureLatencyUs(counted, nowUs),
    messages: measureMessages(track.traffic[steps[0]], track.traffic[steps[1]]),
    own,
    cause: [main ?? [], describeLastFailure(moment)].flat(),
    facts,
  };
}

function describeState({ track: { simulation }, plan, requests, nowUs }: Moment): readonly string[] {
  if (simulation.contractViolation !== null && nowUs === simulation.nowUs)
    return [`A contract violation ended this run at ${formatTime(nowUs)}.`];
  return requests.length === 0 && nowUs > 0 && plan.workload.length === 0 ? ['No requests so far.'] : [];
}

/** As in the report: what the heal has ended does not count for a side. */
function outlasts(request: TrackedRequest, split: Split, nowUs: number): boolean {
  const hasNoResult = resultAt(request, nowUs).class === 'noResult';
  return (request.end?.us ?? Infinity) > (split.untilUs ?? 0) && outlastsSplit(split, request.dueUs, hasNoResult);
}
