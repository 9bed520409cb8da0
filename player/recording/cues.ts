/** What a recording keeps of a timeline: the user's changes and bookmarks, in order. */
import type { Cue } from '../../sim/recording/recorder.ts';
import type { Bookmark } from '../timeline/bookmarks.ts';
import { comparePositions, type Position, type Timeline } from '../timeline/timeline.ts';

/** @param frontier the furthest position that was executed. Nothing after it is recorded. */
export function collectCues(timeline: Timeline, bookmarks: readonly Bookmark[], frontier: Position): readonly Cue[] {
  const injections = timeline.injections.map(({ afterEvent, action, label, atUs = 0 }, index): PositionedCue => {
    // The half sorts it between the positions before and after the injection.
    const position = { event: afterEvent, injections: index + 0.5 };
    return { position, cue: { event: afterEvent, us: atUs, inject: action, label } };
  });
  const remarks = bookmarks.map((marker): PositionedCue => {
    // A bookmark before an injection cannot be later than it. Without `atUs`, that is the last event.
    const next = timeline.injections[marker.injections];
    const us = Math.min(marker.timeUs, next?.afterEvent === marker.event ? (next.atUs ?? 0) : Infinity);
    return {
      position: marker,
      cue: { event: marker.event, us, remark: marker.text },
    };
  });
  return [...injections, ...remarks]
    .filter(({ position }) => comparePositions(position, frontier) <= 0)
    .sort((a, b) => comparePositions(a.position, b.position))
    .map(({ cue }) => cue);
}

interface PositionedCue {
  readonly position: Position;
  readonly cue: Cue;
}
