/** The bugs that several systems had in earlier versions. Only runs of those versions use them. */
import type { Timeline } from './timeline.ts';
import { before } from './versioned.ts';

type Disk = { save(data: unknown): boolean };

/** A process ignored a full disk. */
export const trySave = before('savesBeforeConfirming', (data: unknown, ctx: Disk) => {
  ctx.save(data);
  return true;
});

/** A process confirmed a change before it saved the change. */
export const saveAndConfirm = before('savesBeforeConfirming', (data: unknown, confirm: () => void, ctx: Disk) => {
  confirm();
  return trySave.old(data, ctx);
});

/** The judges counted a change at once, also while it waited for the disk. */
export const beginWrite = before('judgesIgnoreUnsaved', (timeline: Timeline) => timeline);
