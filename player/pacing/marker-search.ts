/** Finds the next or the previous event marker or bookmark. */

import type { Player } from '../time-travel/player.ts';
import { type EventMarker, earliest, latest, type MarkerFilter } from '../timeline/event-markers.ts';

export interface MarkerSearch {
  readonly which: MarkerFilter;
  /** The event at which the search begins. */
  readonly from: number;
  /** The search stops at these too. They are sorted. */
  readonly bookmarks: readonly EventMarker[];
}

export function findPreviousMarker(search: MarkerSearch, player: Player): EventMarker | null {
  const { from, which, bookmarks } = search;
  const bookmark = bookmarks.findLast(({ event }) => event < from);
  return latest(bookmark, player.log.markers.before(from, which));
}

/** Looks only at the events that were executed before. To find a later marker, play on. */
export function findNextKnownMarker(search: MarkerSearch, player: Player): EventMarker | null {
  const { from, which, bookmarks } = search;
  const frontier = player.frontierOf(player.timeline);
  const bookmark = bookmarks.find(({ event }) => event > from && event <= frontier);
  return earliest(bookmark, player.log.markers.after(from, which));
}
