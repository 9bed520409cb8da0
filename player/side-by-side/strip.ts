/** The results of requests over time: a cell for each short period, with borders where something changes. */
import { SECOND } from '../../sim/base/time.ts';
import type { TimeWindow } from '../../sim/scenario/plan.ts';
import type { Cell } from './marks.ts';
import { resultAt, type TrackedRequest } from './track.ts';

/** A part of the strip. It begins with a cell of its own, so no cell mixes the times before and after a border. */
export interface Phase extends TimeWindow {
  readonly cellUs: number;
  readonly cells: number;
}

/** @param room for the cells and the borders. */
export function planPhases(
  { fromUs, untilUs }: TimeWindow,
  bordersUs: readonly number[],
  room: number,
): readonly Phase[] {
  const inner = bordersUs.filter((us) => us > fromUs && us < untilUs);
  const times = [...new Set([fromUs, ...inner, untilUs])].sort((a, b) => a - b);
  const divide = (cellUs: number) =>
    times
      .slice(1)
      .map((us, at) => ({ fromUs: times[at], untilUs: us, cellUs, cells: Math.ceil((us - times[at]) / cellUs) }));
  const spanUs = untilUs - fromUs;
  const unitUs = spanUs / room >= SECOND / 2 ? SECOND / 2 : Math.ceil(spanUs / room / 4);
  for (let cellUs = Math.ceil(spanUs / room / unitUs) * unitUs; cellUs < spanUs; cellUs += unitUs)
    if (divide(cellUs).reduce((sum, { cells }) => sum + cells + 1, -1) <= room) return divide(cellUs);
  return divide(spanUs);
}

/**
 * For each phase, its cells. A request belongs to the cell in which it began. One that a fault has
 * overtaken belongs to the first cell of the fault, so that no harm shows before its cause. A
 * success that had to wait for the end of the fault is drawn as waiting.
 */
export function fillCells(
  requests: readonly TrackedRequest[],
  phases: readonly Phase[],
  nowUs: number,
  fault: TimeWindow,
): readonly (readonly Cell[])[] {
  const all = phases.map(({ cells }) =>
    Array.from({ length: cells }, () => ({ correct: 0, wrong: 0, noResult: 0, unfinished: 0 })),
  );
  for (const request of requests) {
    const atUs = wasOvertaken(request, fault.fromUs) ? fault.fromUs : request.startUs;
    const phase = Math.max(
      0,
      phases.findLastIndex(({ fromUs }) => fromUs <= atUs),
    );
    const { fromUs, cellUs, cells } = phases[phase];
    const cell = Math.max(0, Math.min(cells - 1, Math.floor((atUs - fromUs) / cellUs)));
    const name = resultAt(request, nowUs).class;
    all[phase][cell][name === 'correct' && wasOvertaken(request, fault.untilUs) ? 'unfinished' : name]++;
  }
  return all;
}

/** Whether it was under way, and not yet overdue, at that time. */
export function wasOvertaken({ startUs, end, dueUs }: TrackedRequest, atUs: number): boolean {
  return startUs < atUs && atUs <= Math.min(end?.us ?? Infinity, dueUs);
}
