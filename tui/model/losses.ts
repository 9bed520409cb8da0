/** The warnings before the user quits: what would be lost, and the key that saves it. Each fits 80 columns. */
import { includesChanges, type Timeline, TRUNK } from '../../player/playback/timeline.ts';
import type { Session } from '../../player/session.ts';

export function describeUnsavedEdits({ recordings }: Session): string {
  if (recordings?.isRecording === 'failing') return 'Not recorded: R tries another file, q again drops bookmarks.';
  if (recordings?.isRecording !== null) return 'Some bookmarks are not recorded: q again drops them.';
  return `${recordings.lecture === null ? 'Bookmarks' : 'Your edits'} are not saved: R saves them, q again drops them.`;
}

/** @param saved the branches that are in a scenario file. */
export function describeUnsavedBranches(session: Session, saved: ReadonlySet<Timeline>): string | null {
  const { player, recordings } = session;
  if (recordings?.isRecording == null) {
    if (player.isOnBranch && !saved.has(player.timeline))
      return 'This branch is not saved: w saves it, q again drops it.';
    const kept = [TRUNK, ...saved, ...(recordings?.remainingParts ?? []).map(({ timeline }) => timeline)];
    const isKept = (branch: Timeline) => kept.some((each) => includesChanges(each, branch));
    // A lesson itself leaves the student's branches behind.
    if (session.getSnapshot().lesson !== null || player.timelines.every(isKept)) return null;
    return 'Another branch is not saved: 6 lists it, q again drops it.';
  }
  const lost = recordings.omitted.filter((timeline) => !saved.has(timeline));
  return lost.length === 0 ? null : `Not recorded: ${lost.map(({ name }) => name).join(', ')}. q again quits.`;
}
