/**
 * Replaces a large run with a small one. Most failures also happen with few processes and few
 * faults (Jackson's small-scope hypothesis; Andoni et al., MIT 2003), but less often, so several
 * seeds are tried. This is for scenarios with churn and rates, whose single events cannot be
 * removed.
 */

import { mapValues } from '../../base/collections.ts';
import {
  durationText,
  entriesOf,
  hasRate,
  isRawMap,
  type RawMap,
  readDuration,
  withEntries,
  withKey,
} from '../../scenario/syntax/raw.ts';
import type { Candidate, FailingScenario } from './candidate.ts';
import { readCalmUs, withCalm } from './network.ts';
import { roundTo } from './smaller.ts';

/** Faults and churn end after this many seconds. */
const WINDOWS_S = [10, 20, 40, 5, 80];
const NODES = [3, 2, 4, 5];
const LARGE_RUN_EVENTS = 2500;
/** How often all sizes are tried, for each unit of patience. */
const TURNS = 6;
/** Seeds for one size before the next size is tried. */
const BLOCK = 50;

/** @param patience with 1, only large runs are replaced. */
export function* smallRuns(
  { scenario, failure }: FailingScenario,
  original: RawMap,
  patience: number,
): Generator<Candidate> {
  const lastUs = lastDisturbance(scenario);
  if (lastUs === null || (patience === 1 && failure.event < LARGE_RUN_EVENTS)) return;
  const durationUs = readDuration(scenario.duration) ?? 0;
  const quietUs = failure.kind === 'safety' ? 1_000_000 : Math.max(0, durationUs - lastUs) + 1_000_000;
  const windows = WINDOWS_S.map((seconds) => seconds * 1_000_000).filter((us) => us < lastUs * 0.7);
  for (let block = 0; block < TURNS * patience; block++) {
    for (const us of windows) {
      const small = withKey(scaleTimes(scenario, us, us / lastUs), 'duration', durationText(us + quietUs));
      const seeds = { from: block * BLOCK + 1, count: BLOCK };
      for (const nodes of nodeCountsToTry(scenario, original))
        yield { scenario: nodes === null ? small : { ...small, nodes }, seeds };
    }
  }
}

/** At most as many nodes as in the original; null if the system decides. */
function nodeCountsToTry(scenario: RawMap, { nodes: max }: RawMap): readonly (number | null)[] {
  if (typeof max !== 'number') return [null];
  const now = Number(scenario.nodes ?? max);
  return [now, ...NODES.filter((nodes) => nodes <= max && nodes !== now)];
}

/** When the last rate ends; null if there are no rates. */
function lastDisturbance(scenario: RawMap): number | null {
  const rated = [...entriesOf(scenario, 'churn'), ...entriesOf(scenario, 'faults').filter(hasRate)];
  const durationUs = readDuration(scenario.duration);
  if (rated.length === 0 || durationUs === null) return null;
  return Math.max(...rated.map(({ until }) => readDuration(until) ?? durationUs));
}

/** Scales all times to a shorter run; rates stay. */
function scaleTimes(scenario: RawMap, untilUs: number, factor: number): RawMap {
  const shorter = (entry: RawMap): RawMap => {
    const times = ['at', 'from', 'until'].flatMap((key) => {
      const us = readDuration(entry[key]);
      return us === null ? [] : [[key, durationText(Math.min(untilUs, roundTo(us * factor, 100_000)))] as const];
    });
    return { ...entry, ...Object.fromEntries(times) };
  };
  const part = (value: unknown) => (isRawMap(value) ? shorter(value) : value);
  let small = withEntries(scenario, ['churn'], (entry) => ({ until: durationText(untilUs), ...shorter(entry) }));
  small = withEntries(small, ['workload'], (entry) => mapValues(entry, part));
  const calmUs = readCalmUs(scenario);
  if (calmUs !== null) small = withCalm(small, Math.min(untilUs, calmUs * factor));
  return withEntries(small, ['faults', 'script'], shorter);
}
