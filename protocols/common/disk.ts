/**
 * How the systems use their disks: a process saves a change before it confirms it, and refuses the
 * change if its disk is full.
 */
import { isCorrected, type Versioned } from '../../sim/protocol.ts';

export const DISK_FULL = 'its disk is full';

interface DiskContext<Data> {
  readonly config: Versioned;
  save(data: Data): boolean;
}

/** Saves the data. @returns false if the disk is full. */
export function trySave<Data>(data: Data, ctx: DiskContext<Data>): boolean {
  return ctx.save(data) || !isCorrected(ctx.config, 'savesBeforeConfirming');
}

/**
 * Confirms after the write, so that the confirmation waits for a slow disk. Earlier versions did it
 * before. @returns false if the disk is full.
 */
export function saveAndConfirm<Data>(data: Data, confirm: () => void, ctx: DiskContext<Data>): boolean {
  if (!isCorrected(ctx.config, 'savesBeforeConfirming')) {
    confirm();
    return trySave(data, ctx);
  }
  const isSaved = ctx.save(data);
  if (isSaved) confirm();
  return isSaved;
}
