/** Mutual exclusion between processes that write to one folder. A lock is held only for the time of a write. */
import { lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { orNull } from '../../loader/process/errors.ts';

const LOCK = '.peerscope-lock';
const POLL_MS = 50;
/** Only its age can show that the holder of a lock has died on another host. */
const EXPIRY_MS = 120_000;
/** A write takes less time, so a user is told of a longer wait. */
const SILENT_POLLS = 40;

/** The locks of this process. Any other lock with its id is that of an earlier process, as in a restarted container. */
const held = new Set<string>();

/**
 * Waits for the folder's lock, and holds it during the work. Creates the folder if it is missing.
 * @param onWait gets a message if the wait is long.
 */
export async function withLock<T>(
  folder: string,
  work: () => T | Promise<T>,
  onWait?: (text: string) => void,
): Promise<T> {
  const file = join(folder, LOCK);
  orNull(() => mkdirSync(folder, { recursive: true }));
  for (let polls = 0; held.has(file) || !tryLock(file); polls++) {
    if (polls === SILENT_POLLS)
      onWait?.(
        `Waiting for the lock ${file}, which expires within ${EXPIRY_MS / 60_000} minutes. If no other command writes to this folder, delete that file.`,
      );
    await setTimeout(POLL_MS);
  }
  held.add(file);
  try {
    return await work();
  } finally {
    held.delete(file);
    orNull(() => rmSync(file));
  }
}

/** Also true if the folder cannot be written: the work will report that. */
function tryLock(file: string): boolean {
  try {
    if (orNull(() => isAbandoned(file))) rmSync(file, { force: true });
    writeFileSync(file, `${process.pid} ${hostname()}`, { flag: 'wx' });
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'EEXIST';
  }
}

function isAbandoned(file: string): boolean {
  if (Math.abs(Date.now() - lstatSync(file).mtimeMs) > EXPIRY_MS) return true;
  const [pid, host] = readFileSync(file, 'utf8').split(' ');
  return host === hostname() && (Number(pid) === process.pid || !exists(Number(pid)));
}

/** Signal 0 only tests for the process. That of another user exists, but refuses the signal. */
function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
