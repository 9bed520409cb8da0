/** Mutual exclusion between processes that write to one folder. A lock is held only for the time of a write. */
import { lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { orNull } from '../../platform/process/errors.ts';

const LOCK = '.peerscope-lock';
const POLL_MS = 50;
/** Only its age can show that the holder of a lock has died on another host. */
const EXPIRY_MS = 120_000;

/** Waits for the folder's lock, and holds it during the work. Creates the folder if it is missing. */
export async function withLock<T>(folder: string, work: () => T | Promise<T>): Promise<T> {
  const file = join(folder, LOCK);
  orNull(() => mkdirSync(folder, { recursive: true }));
  while (!tryLock(file)) await setTimeout(POLL_MS);
  try {
    return await work();
  } finally {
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
  return host === hostname() && !exists(Number(pid));
}

/** Signal 0 only tests for the process. That of another user exists, but refuses the signal. */
function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
