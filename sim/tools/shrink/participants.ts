/** Steps that leave out participants, or what a scenario says about them. */
import { PLACE } from '../../scenario/syntax/participant-order.ts';
import { isRawMap, type RawMap, withKey } from '../../scenario/syntax/raw.ts';
import { withoutMembers } from './members.ts';
import { smallerThan, sublists } from './smaller.ts';

/** Removes participants, by halves first, with the faults and operations that name them. */
export function* fewerParticipants(scenario: RawMap): Generator<RawMap> {
  const { participants } = scenario;
  if (!isRawMap(participants)) return;
  for (const kept of sublists(Object.entries(participants))) {
    const left = Object.fromEntries(kept);
    const gone = Object.keys(participants).filter((name) => !Object.hasOwn(left, name));
    yield withoutMembers(withKey(scenario, 'participants', left), new Set(gone));
  }
}

/**
 * Removes single keys of participants and parts of their lists, and makes groups smaller. Margins
 * stay: with smaller ones, the run would fail for another reason. If the system does not name its
 * margins, any key may be one.
 */
export function* simplerParticipants(scenario: RawMap, margins: readonly string[] | undefined): Generator<RawMap> {
  const { participants } = scenario;
  if (!isRawMap(participants)) return;
  for (const [name, entry] of Object.entries(participants)) {
    if (!isRawMap(entry)) continue;
    for (const other of simpler(entry, ['role', 'count', PLACE, ...(margins ?? Object.keys(entry))]))
      yield withKey(scenario, 'participants', { ...participants, [name]: other });
  }
}

function* simpler(entry: RawMap, keeps: readonly string[]): Generator<RawMap> {
  const { count } = entry;
  if (typeof count === 'number') for (const min of smallerThan(count, 1)) yield { ...entry, count: min };
  for (const [key, value] of Object.entries(entry)) {
    if (keeps.includes(key)) continue;
    yield withKey(entry, key, undefined);
    if (Array.isArray(value)) for (const shorter of sublists(value)) yield withKey(entry, key, shorter);
  }
}
