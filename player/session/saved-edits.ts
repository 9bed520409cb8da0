/** Knows whether the user's edits are in a file. Only a recording stores them: a scenario has no bookmarks. */

import { type Bookmark, bookmarksOn } from '../timeline/bookmarks.ts';
import type { SessionContext } from './context.ts';

export class SavedEdits {
  private readonly context: SessionContext;
  /** The bookmarks, and the number of replayed parts, in the file that was opened or saved last. */
  private bookmarks: ReadonlySet<Bookmark>;
  private parts: number;

  constructor(context: SessionContext) {
    this.context = context;
    this.bookmarks = new Set(this.listAll());
    this.parts = this.countParts();
  }

  /** Call this when a recording of the session as it is now has been saved. */
  update(): void {
    this.bookmarks = new Set(this.listRecordable());
    this.parts = this.countParts();
  }

  /** Whether an edit is neither in that file, nor in the recording that is being written. */
  isStale(): boolean {
    const all = this.listAll();
    const added = all.filter((marker) => !this.bookmarks.has(marker));
    if (this.context.recordings?.isRecording !== 'kept')
      return added.length > 0 || all.length !== this.bookmarks.size || this.countParts() !== this.parts;
    const recorded = this.listRecordable();
    return added.some((marker) => !recorded.includes(marker));
  }

  private listAll(): readonly Bookmark[] {
    return this.context.bookmarks.map(({ marker }) => marker);
  }

  private listRecordable(): readonly Bookmark[] {
    const { recordings, player, bookmarks } = this.context;
    return recordings?.keepsBranches ? this.listAll() : bookmarksOn(player.timeline, bookmarks);
  }

  private countParts(): number {
    return this.context.recordings?.remainingParts.length ?? 0;
  }
}
