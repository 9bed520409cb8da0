/** Steps that replace churn with single faults, and steps that remove members and their faults. */

import { leavesOf } from '../collections.ts';
import type { System } from '../contract/system.ts';
import type { HasTime } from '../hunt/has-time.ts';
import { planFromPlain } from '../hunt/trial.ts';
import { entriesOf, isPlainMap, type Plain, withEntries, withKey } from '../scenario/plain.ts';
import type { Failing } from './candidate.ts';
import { fewer } from './smaller.ts';
import { churnOf, withBeginningWritten, withChurnWritten, withoutStrangers } from './write-out.ts';

/**
 * Writes churn as single faults. First tries short ends of the run, without the churn after the
 * failure, then longer ones, and at last the complete run, which is most likely to fail.
 */
export function* churnWritten(
  { scenario, failure }: Failing,
  systems: ReadonlyMap<string, System>,
  hasTime: HasTime,
): Generator<Plain> {
  const churn = churnOf(planFromPlain(scenario, systems), failure.us, hasTime);
  const { strikes } = churn;
  const before = { ...churn, strikes: strikes.filter(({ us }) => us <= failure.sinceUs) };
  for (const first of latestFirst(before.strikes)) yield* withBeginningWritten(scenario, before, first);
  if (before.strikes.length < strikes.length) yield* withBeginningWritten(scenario, churn, 0);
  for (const written of [withChurnWritten(scenario, before), withChurnWritten(scenario, churn)])
    if (written !== null) yield written;
}

/** The first index of the last 1, 2, 3, 4, 6, 8, … strikes, and of all. */
function* latestFirst(strikes: readonly unknown[]): Generator<number> {
  for (let count = 1; count < strikes.length; count = Math.ceil(count * 1.3)) yield strikes.length - count;
  if (strikes.length > 0) yield 0;
}

/** Removes members, by halves first, then single ones, with their joins and faults. */
export function* fewerMembers(scenario: Plain, system: System | undefined): Generator<Plain> {
  const written = system?.membership.written;
  if (written === undefined || !isPlainMap(scenario.config)) return;
  const [key] = Object.keys(written.config([]));
  const listed = scenario.config[key];
  if (!Array.isArray(listed)) return;
  const newcomers = entriesOf(scenario, 'faults').flatMap(newcomerIn);
  const names = [...new Set([...listed, ...newcomers].map(String))];
  for (const kept of fewer(names)) {
    const gone = new Set(names.filter((name) => !kept.includes(name)));
    const config = { ...scenario.config, [key]: listed.filter((name) => !gone.has(String(name))) };
    yield withoutMembers(withKey(scenario, 'config', config), gone);
  }
}

/** Removes faults, by halves first. Without its join, a newcomer's other faults go too. */
export function* fewerFaults(scenario: Plain): Generator<Plain> {
  const faults = entriesOf(scenario, 'faults');
  for (const kept of fewer(faults)) {
    const gone = new Set(faults.filter((entry) => !kept.includes(entry)).flatMap(newcomerIn));
    for (const entry of kept) for (const name of newcomerIn(entry)) gone.delete(name);
    const without = withKey(scenario, 'faults', kept);
    yield gone.size === 0 ? without : withoutMembers(without, gone);
  }
}

/** The name of the process that joins, if the entry has one. */
function newcomerIn({ join }: Plain): readonly string[] {
  return isPlainMap(join) ? Object.values(join).slice(0, 1).map(String) : [];
}

/** The scenario without the faults and operations that name these members. */
export function withoutMembers(scenario: Plain, gone: ReadonlySet<string>): Plain {
  return withEntries(scenario, ['faults', 'script'], (entry) => {
    const kept = withoutStrangers(entry, gone);
    return isAbout(kept, gone) ? null : kept;
  });
}

/** Whether an entry names one of the removed members. */
function isAbout({ at: _, ...rest }: Plain, gone: ReadonlySet<string>): boolean {
  return leavesOf(rest).some((value) => gone.has(String(value)));
}
