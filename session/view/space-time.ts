/** What a space-time diagram shows: a lane for each process, and a row for each event, the latest last. */
import type { Address } from '../../sim/index.ts';
import type { LogEntry } from '../playback/event-log.ts';
import { type Filter, lastPassing } from './log-filter.ts';
import type { Moment } from './view-model.ts';

/** The latest events. Messages have a row where they arrive; events of no process have none. */
export function latestRows(filter: Filter, { entries, texts }: Moment, count: number): readonly LogEntry[] {
  const candidates = lastPassing(filter, entries, texts, count * 4);
  return candidates.filter(({ process, kind }) => process >= 0 && kind !== 'network').slice(-count);
}

/** The chosen processes, then those that they talk with, then those of the latest rows. In order of address. */
export function lanesOf(rows: readonly LogEntry[], chosen: readonly Address[], most: number): readonly Address[] {
  const lanes = new Set(chosen);
  const latest = rows.toReversed();
  const theirs = latest.filter(({ process, peer }) => chosen.includes(process) || chosen.includes(peer));
  for (const { process, peer } of [...theirs, ...latest]) {
    for (const address of [process, peer]) if (address >= 0 && lanes.size < most) lanes.add(address);
  }
  return [...lanes].sort((a, b) => a - b);
}

/** The processes with the most rows, if there is no room for all. In order of address. */
export function busiest(rows: readonly LogEntry[], processes: readonly Address[], most: number): readonly Address[] {
  const count = (address: Address) =>
    rows.filter(({ process, peer }) => process === address || peer === address).length;
  return processes
    .toSorted((a, b) => count(b) - count(a))
    .slice(0, most)
    .sort((a, b) => a - b);
}

/**
 * Where a message was sent: the row of the event that sent it. If that has no row, it is between the
 * rows before and after.
 */
export function senderRows(rows: readonly LogEntry[]): (message: Pick<LogEntry, 'cause' | 'bornUs'>) => number {
  const rowOf = new Map<number, number>();
  rows.forEach(({ sequence }, row) => {
    if (sequence >= 0 && !rowOf.has(sequence)) rowOf.set(sequence, row);
  });
  return ({ cause, bornUs }) => rowOf.get(cause) ?? rows.findLastIndex(({ timeUs }) => timeUs <= bornUs) + 0.4;
}
