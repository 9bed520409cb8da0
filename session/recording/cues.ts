/** What a recording keeps of a line: the user's changes and bookmarks, in order. */
import type { BookmarkText, Cue } from '../../sim/recording/recorder.ts';
import type { Marker } from '../playback/event-markers.ts';
import { comparePositions, lastCommon, type Position, type RunLine } from '../playback/timeline.ts';

/** A moment that the user has marked. */
export type Bookmark = Marker & {
  readonly kind: 'bookmark';
  /** Cues are compared by the identity of this object. */
  readonly text: BookmarkText;
};

/** A bookmark and the line that it was set on. */
export interface PlacedBookmark {
  readonly line: RunLine;
  readonly marker: Bookmark;
}

/** The bookmarks on a line, in order, including those from before it branched off. */
export function bookmarksOn(line: RunLine, bookmarks: readonly PlacedBookmark[]): readonly Bookmark[] {
  return bookmarks
    .filter(({ line: own, marker }) => comparePositions(marker, lastCommon(own, line)) <= 0)
    .map(({ marker }) => marker)
    .sort((a, b) => comparePositions(a, b) || a.timeUs - b.timeUs);
}

/** @param seen the furthest position that was executed. Nothing after it is recorded. */
export function cuesOf(line: RunLine, bookmarks: readonly Bookmark[], seen: Position): readonly Cue[] {
  const injections = line.injections.map(({ afterEvent, action, label, atUs = 0 }, index): Located => {
    // After the previous injection, and before the next moment.
    const position = { event: afterEvent, injections: index + 0.5 };
    return { position, cue: { event: afterEvent, us: atUs, inject: action, label } };
  });
  const remarks = bookmarks.map((marker): Located => {
    // An injection strikes at the time of the last event, so a bookmark before it has that time too.
    const isFollowed = line.injections
      .slice(marker.injections)
      .some(({ afterEvent, atUs }) => afterEvent === marker.event && atUs === undefined);
    return {
      position: marker,
      cue: { event: marker.event, us: isFollowed ? 0 : marker.timeUs, remark: marker.text },
    };
  });
  return [...injections, ...remarks]
    .filter(({ position }) => comparePositions(position, seen) <= 0)
    .sort((a, b) => comparePositions(a.position, b.position))
    .map(({ cue }) => cue);
}

interface Located {
  readonly position: Position;
  readonly cue: Cue;
}
