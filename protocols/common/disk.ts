/**
 * How the systems use their disks: a process saves a change before it confirms it, and refuses the
 * change if its disk is full.
 */

import type { Versioned } from '../../sim/protocol.ts';
import * as legacy from './legacy.ts';
import { versioned } from './versioned.ts';

export const DISK_FULL = 'its disk is full';

interface DiskContext<Data> {
  readonly config: Versioned;
  save(data: Data): boolean;
}

/** Saves the data. @returns false if the disk is full. */
export const trySave = versioned(<Data>(data: Data, ctx: DiskContext<Data>) => ctx.save(data), legacy.trySave);

/** Confirms after the write, so that the confirmation waits for a slow disk. @returns like `trySave`. */
export const saveAndConfirm = versioned(<Data>(data: Data, confirm: () => void, ctx: DiskContext<Data>) => {
  const isSaved = ctx.save(data);
  if (isSaved) confirm();
  return isSaved;
}, legacy.saveAndConfirm);
