/** Finds the next or the previous event marker or bookmark. */
import { type EventMarker, earliest, latest, type MarkerFilter } from './event-markers.ts';
import type { Player } from './player.ts';

export interface MarkerSearch {
  readonly which: MarkerFilter;
  /** The event at which the search begins. */
  readonly from: number;
  /** The search stops at these too. They are sorted. */
  readonly bookmarks: readonly EventMarker[];
  /** True for key scripts before 0.16.0. */
  readonly skipsEarlyResults: boolean;
}

const selectMarkers = ({ skipsEarlyResults }: MarkerSearch, { log }: Player) =>
  skipsEarlyResults ? log.markers.withoutEarlyResults() : log.markers;

export function findPreviousMarker(search: MarkerSearch, player: Player): EventMarker | null {
  const { from, which, bookmarks } = search;
  const bookmark = bookmarks.findLast(({ event }) => event < from);
  return latest(bookmark, selectMarkers(search, player).before(from, which));
}

/** Looks only at the events that were executed before. To find a later marker, play on. */
export function findNextKnownMarker(search: MarkerSearch, player: Player): EventMarker | null {
  const { from, which, bookmarks } = search;
  const frontier = player.frontierOf(player.timeline);
  const bookmark = bookmarks.find(({ event }) => event > from && event <= frontier);
  return earliest(bookmark, selectMarkers(search, player).after(from, which));
}
