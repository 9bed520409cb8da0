/**
 * What a space-time diagram shows: a lane for each process, and a row for each event, the latest
 * last.
 */
import type { Address } from '../../sim/index.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import { type Filter, isFiltering, lastMatching } from './log-filter.ts';
import type { ViewModel } from './view-model.ts';

/** In a large network, few of the latest events are among the processes that have a lane. */
const MAX_CANDIDATES = 1000;

/**
 * The lanes and rows of a diagram. If not all processes of the latest events have room, the diagram is about the chosen
 * ones, or else those of the picture's steps. It then leaves out the events of processes without a lane, except for the
 * current event and the matches of a filter.
 */
export function chooseDiagram(
  view: ViewModel,
  filter: Filter,
  chosen: readonly Address[],
  room: { readonly lanes: number; readonly rows: number },
) {
  const page = latestRows(filter, view, room.rows);
  const all = chooseLanes(page, chosen, Infinity);
  const hidesNodes = all.length > room.lanes;
  if (!hidesNodes || isFiltering(filter))
    return { processes: chooseLanes(page, chosen.slice(0, room.lanes), room.lanes), rows: page, hidesNodes };
  const latest = latestRows(filter, view, MAX_CANDIDATES);
  // If a route has more processes than there are lanes, its client and its latest steps get them.
  const ends = (view.scene.steps ?? []).flatMap(({ from, to }) => [from, to]).filter((address) => address >= 0);
  const followed = [...ends.slice(0, 1), ...ends.toReversed()];
  const wanted = [...new Set(chosen.length > 0 ? chosen : followed)].slice(0, room.lanes);
  const processes = chooseLanes(latest, wanted, room.lanes);
  const isShown = ({ process, peer, event }: LogEntry) =>
    event === view.events ||
    (processes.includes(process) && (peer < 0 || processes.includes(peer) || chosen.includes(process)));
  return { processes, rows: latest.filter(isShown).slice(-room.rows), hidesNodes };
}

/** The latest events. Messages have a row where they arrive; events of no process have none. */
export function latestRows(filter: Filter, { entries, texts }: ViewModel, count: number): readonly LogEntry[] {
  const candidates = lastMatching(filter, entries, texts, count * 4);
  return candidates.filter(({ process, kind }) => process >= 0 && kind !== 'network').slice(-count);
}

/**
 * The chosen processes, then those that they talk with, then those of the latest rows. In order of
 * address.
 */
export function chooseLanes(rows: readonly LogEntry[], chosen: readonly Address[], limit: number): readonly Address[] {
  const lanes = new Set(chosen);
  const latest = rows.toReversed();
  const theirs = latest.filter(({ process, peer }) => chosen.includes(process) || chosen.includes(peer));
  for (const { process, peer } of [...theirs, ...latest]) {
    for (const address of [process, peer]) if (address >= 0 && lanes.size < limit) lanes.add(address);
  }
  return [...lanes].sort((a, b) => a - b);
}

/** The processes with the most rows, if there is no room for all. In order of address. */
export function busiestProcesses(
  rows: readonly LogEntry[],
  processes: readonly Address[],
  limit: number,
): readonly Address[] {
  const count = (address: Address) =>
    rows.filter(({ process, peer }) => process === address || peer === address).length;
  return processes
    .toSorted((a, b) => count(b) - count(a))
    .slice(0, limit)
    .sort((a, b) => a - b);
}

/**
 * Where a message was sent: the row of the event that sent it. If that has no row, it is between
 * the rows before and after.
 */
export function senderRows(rows: readonly LogEntry[]): (message: Pick<LogEntry, 'cause' | 'bornUs'>) => number {
  const rowOf = new Map<number, number>();
  rows.forEach(({ sequence }, row) => {
    if (sequence >= 0 && !rowOf.has(sequence)) rowOf.set(sequence, row);
  });
  return ({ cause, bornUs }) => rowOf.get(cause) ?? rows.findLastIndex(({ timeUs }) => timeUs <= bornUs) + 0.4;
}

/**
 * Where a message ends that the network lost: half a lane before its recipient. Half-way, it could
 * end on the lane of a third process.
 * @param spacing the distance from one lane to the next.
 */
export function findLossEnd(from: number, to: number, spacing: number): number {
  return to - (Math.sign(to - from) * spacing) / 2;
}
