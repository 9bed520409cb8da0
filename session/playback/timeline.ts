/**
 * The lines (timelines) of a run. The trunk is the scenario as it is written. Every other line is a
 * branch: it starts where the user changed the world. A line is fully described by these
 * injections.
 */
import type { Action } from '../../sim/index.ts';

export interface Injection {
  /** It strikes right after the event with this number. */
  readonly afterEvent: number;
  readonly action: Action;
  /** Text for people. */
  readonly label: string;
  /** The entry for a scenario's `script:`, without its time. */
  readonly entry: Readonly<Record<string, unknown>>;
  /** It strikes at this time, if no event comes before. Default: the time of `afterEvent`. */
  readonly atUs?: number;
}

export interface Timeline {
  /** 0 is the trunk. */
  readonly id: number;
  readonly name: string;
  readonly parent: number | null;
  /** All injections from the start of the run, in order, including those of the parent. */
  readonly injections: readonly Injection[];
}

/** The line's name in a sentence: `the trunk`, `branch 1`. */
export function timelineText({ name }: Timeline): string {
  return /\d$/.test(name) ? name : `the ${name}`;
}

export const TRUNK: Timeline = { id: 0, name: 'trunk', parent: null, injections: [] };

/** A moment of a line. Several injections can follow the same event. */
export interface Position {
  readonly event: number;
  readonly injections: number;
}

export function comparePositions(a: Position, b: Position): number {
  return a.event - b.event || a.injections - b.injections;
}

export function earlier(a: Position, b: Position): Position {
  return comparePositions(a, b) <= 0 ? a : b;
}

/** The last moment that two lines share. For a line and itself, a position after all moments. */
export function lastCommonPosition(a: Timeline, b: Timeline): Position {
  let shared = 0;
  while (shared < a.injections.length && a.injections[shared] === b.injections[shared]) shared++;
  const next = (timeline: Timeline) => timeline.injections[shared]?.afterEvent ?? Infinity;
  return { event: Math.min(next(a), next(b)), injections: shared };
}
