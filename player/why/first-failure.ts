/**
 * Finds what went wrong in a run. Some failures are known only at the end, such as a deadline that
 * counts from the last fault, so the run is played to its end.
 */

import { CORRECT_RESULTS } from '../../sim/contract/correct-results.ts';
import { evaluateExpectations } from '../../sim/report/expectations/assess.ts';
import { expectsProperty } from '../../sim/scenario/deadlines.ts';
import type { Player } from '../time-travel/player.ts';
import {
  type EventMarker,
  earliest,
  isOfProperty,
  isTolerated,
  type PropertyMarker,
} from '../timeline/event-markers.ts';

const SLICE = 10_000;

/** Other work can be done after each slice. */
type YieldControl = () => Promise<void>;

export interface FirstFailure {
  /** A wrong result, or a property that made an expectation fail. */
  readonly failed: EventMarker | null;
  /** The same, or an earlier violation that the scenario expects. */
  readonly any: EventMarker | null;
}

/** Stops at the first wrong result, so a deadline that is missed later does not count. */
export async function findFirstFailure(
  player: Player,
  yieldControl: YieldControl,
  maxEvents = Infinity,
): Promise<FirstFailure> {
  let found: FirstFailure = { failed: null, any: null };
  await playToEnd(player, yieldControl, () => {
    const { markers } = player.log;
    // With `correct results`, a wrong result before the settling time is no failure.
    const filter = expectsProperty(player.simulation.plan, CORRECT_RESULTS) ? 'untolerated' : 'failed';
    const failed = earliest(found.failed, markers.after(-1, filter));
    found = { failed, any: earliest(found.any, markers.after(-1, 'wrong')) };
    return failed?.kind === 'ended' || player.simulation.events >= maxEvents;
  });
  return found;
}

/**
 * Where to open a run: at its first failure. A result of which the scenario allows a share counts
 * only if nothing else went wrong, and an expectation has failed. Null for a healthy run.
 */
export async function findOpening(
  player: Player,
  yieldControl: YieldControl,
  maxEvents: number,
): Promise<EventMarker | null> {
  let found: EventMarker | null = null;
  await playToEnd(player, yieldControl, () => {
    const { markers } = player.log;
    found = earliest(found, markers.after(-1, 'untolerated'));
    const isSettled = markers.wrongResults(Infinity).some((marker) => !isTolerated(marker));
    return isSettled || player.simulation.events >= maxEvents;
  });
  const { simulation, log } = player;
  const [tolerated = null] = log.markers.wrongResults(Infinity);
  if (found !== null || tolerated === null) return found;
  const results = evaluateExpectations(simulation);
  return results.some(({ result }) => result === 'failed') ? tolerated : null;
}

/**
 * Where a property was violated: where an expectation failed because of it, or else where it first
 * became false. That it is false at time 0 counts only if nothing else is found.
 */
export async function findFirstViolation(
  player: Player,
  property: string,
  yieldControl: YieldControl,
): Promise<PropertyMarker | null> {
  let first: PropertyMarker | null = null;
  let failed: PropertyMarker | null = null;
  await playToEnd(player, yieldControl, () => {
    const all = player.log.markers.chapters.filter((marker) => isOfProperty(marker, property));
    const violations = all.filter(({ kind }) => kind === 'violated');
    first ??= violations.find(({ timeUs }) => timeUs > 0) ?? null;
    failed = all.find(({ meaning }) => meaning === 'wrong') ?? all.find(({ meaning }) => meaning === 'shown') ?? null;
    if (player.isAtEnd) first ??= violations[0] ?? null;
    return false;
  });
  return failed ?? first;
}

/** @param isDone called after each slice; true ends the run early. */
async function playToEnd(player: Player, yieldControl: YieldControl, isDone: () => boolean): Promise<void> {
  for (let isOver = false; !isOver; await yieldControl()) {
    const isAtEnd = player.forward(Infinity, SLICE) < SLICE;
    isOver = isDone() || isAtEnd;
  }
}
