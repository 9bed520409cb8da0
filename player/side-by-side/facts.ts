/** What a row says besides its causes. Each is a count or an event of that run. None ranks the runs, or speaks of other seeds. */

import { sumOf } from '../../sim/base/collections.ts';
import { joinWithAnd } from '../../sim/base/format.ts';
import { SECOND } from '../../sim/base/time.ts';
import type { Plan, Simulation } from '../../sim/index.ts';
import { findSide, type Split } from '../../sim/observers/recovery/splits.ts';
import type { RequestCounts } from '../../sim/report/requests.ts';
import { groupServers } from './crashes.ts';
import type { Faults } from './faults.ts';
import { formatTime } from './format.ts';
import { resultAt, type Track, type TrackedRequest, type Traffic } from './track.ts';

/** One run at the moment of the board. */
export interface Moment {
  readonly track: Track;
  readonly plan: Plan;
  /** Earlier than the board's, if this run has ended. */
  readonly nowUs: number;
  /** Those that have begun. */
  readonly requests: readonly TrackedRequest[];
  readonly faults: Faults;
}

export function countRequests(requests: readonly TrackedRequest[], nowUs: number): RequestCounts {
  const counts = { correct: 0, wrong: 0, noResult: 0, unfinished: 0 };
  for (const request of requests) counts[resultAt(request, nowUs).class]++;
  return { ...counts, total: requests.length - counts.unfinished };
}

export function isFailure(request: TrackedRequest, nowUs: number): boolean {
  const name = resultAt(request, nowUs).class;
  return name === 'wrong' || name === 'noResult';
}

/** When its client got a result, or gave up. */
export const findEndUs = ({ end, dueUs }: TrackedRequest) => Math.min(end?.us ?? Infinity, dueUs);

/** Of the correct results only, so that no system gains by failing fast. */
export function measureLatencyUs(requests: readonly TrackedRequest[], nowUs: number): number | null {
  const correct = requests.filter((request) => resultAt(request, nowUs).class === 'correct');
  if (correct.length === 0) return null;
  return sumOf(correct, ({ startUs, end }) => (end?.us ?? nowUs) - startUs) / correct.length;
}

/** For each running peer and second. */
export function measureMessages(from: Traffic, until: Traffic): number | null {
  return until.peerUs > from.peerUs ? (SECOND * (until.messages - from.messages)) / (until.peerUs - from.peerUs) : null;
}

/** A smaller share of failures says little about a run. */
export const NOTABLE_SHARE = 0.02;

/**
 * It claims no repair: the failures also stop when nobody asks for a lost file any more. A run that often
 * failed before the fault never stops, so its last failure would read as a late repair.
 */
export function describeLastFailure({ requests, faults, nowUs }: Moment): readonly string[] {
  const earlier = requests.filter((request) => findEndUs(request) < faults.window.fromUs);
  if (earlier.filter((request) => isFailure(request, nowUs)).length > NOTABLE_SHARE * earlier.length) return [];
  const lastUs = requests.reduce((us, each) => (isFailure(each, nowUs) ? Math.max(us, findEndUs(each)) : us), -1);
  return lastUs < faults.window.fromUs ? [] : [`Last failed request at ${formatTime(lastUs - (lastUs % SECOND))}.`];
}

/** The kinds of servers that only one side has. */
export function describeServers(split: Split, names: readonly string[], simulation: Simulation): readonly string[] {
  const byRole = groupServers(simulation);
  return names.flatMap((name, side) => {
    const roles = [...byRole].filter(([, all]) => all.every(({ address }) => findSide(split, address) === side));
    return roles.length === 0 ? [] : `Only ${name} has its ${joinWithAnd(roles.map(([role]) => role))}.`;
  });
}
