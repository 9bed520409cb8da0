/** The warnings before the user quits: what would be lost, and the key that saves it. Each fits 80 columns. */
import type { Timeline } from '../../session/playback/timeline.ts';
import type { Session } from '../../session/session.ts';

export function describeUnsavedEdits({ recordings }: Session): string {
  if (recordings?.isRecording === 'failing') return 'Not recorded: R tries another file, q again drops bookmarks.';
  if (recordings?.isRecording !== null) return 'Some bookmarks are not recorded: q again drops them.';
  return `${recordings.lecture === null ? 'Bookmarks' : 'Your edits'} are not saved: R saves them, q again drops them.`;
}

/** @param saved the branches that are in a scenario file. */
export function describeUnsavedBranches({ player, recordings }: Session, saved: ReadonlySet<Timeline>): string | null {
  if (recordings?.isRecording == null)
    return player.isOnBranch && !saved.has(player.timeline)
      ? 'This branch is not saved: w saves it, q again drops it.'
      : null;
  const lost = recordings.omitted.filter((timeline) => !saved.has(timeline));
  return lost.length === 0 ? null : `Not recorded: ${lost.map(({ name }) => name).join(', ')}. q again quits.`;
}
