/** Which file the path of an output means, and what is there now. */
import { lstatSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { readVersion, type Version } from '../../loader/disk/write.mjs';
import { orNull } from '../../loader/process/errors.ts';
import { type Env, resolveUserPath } from '../../loader/process/user.ts';

export interface Ending {
  /** Whether a signal or an error has ended the work. The user has agreed to replace a file only by a whole result. */
  readonly isCutShort?: boolean;
}

export interface OutputTarget {
  /** As the user wrote it. */
  readonly path: string;
  /** The file after following links. */
  readonly file: string;
  /** What is there now. `other` cannot be replaced by a file: a device, a pipe, a folder. */
  readonly holds: 'nothing' | 'file' | 'other';
  /** What is there now, and may be replaced if the user agrees. A later version of the file stays. */
  readonly version: Version;
  /** Whether the path's last name is a symbolic link. */
  readonly isLink: boolean;
  /** Whether the command has read the file by now. Absent if the command means to replace its input. */
  readonly isInput?: () => boolean;
}

export function resolveTarget(path: string, env: Env): OutputTarget {
  const named = resolveUserPath(path, env);
  // Also when the shell has redirected them to a file.
  if (parseDescriptor(named) !== null) return { path, file: named, holds: 'other', version: null, isLink: false };
  const stats = statOrNull(named);
  const file = resolveLinks(named);
  const target = { path, file, version: readVersion(file), isLink: isLink(named) };
  if (stats === null) return { ...target, holds: 'nothing' };
  return { ...target, holds: stats.isFile() ? 'file' : 'other' };
}

/** The number in `/dev/fd/3`; null for other paths. */
export function parseDescriptor(file: string): number | null {
  const [, name, number] = /^\/dev\/(stdout|stderr|fd\/(\d+))$/.exec(file) ?? [];
  if (name === undefined) return null;
  if (name === 'stdout') return 1;
  if (name === 'stderr') return 2;
  return Number(number);
}

/** Follows links, also for a file that does not exist yet. */
function resolveLinks(path: string): string {
  try {
    return realpathSync(path);
  } catch (error) {
    const folder = dirname(path);
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT' || folder === path) return path;
    const target = join(resolveLinks(folder), basename(path));
    return isLink(target) ? resolveLinks(resolve(dirname(target), readlinkSync(target))) : target;
  }
}

const isLink = (path: string) => orNull(() => lstatSync(path))?.isSymbolicLink() === true;

export function statOrNull(path: string) {
  return orNull(() => statSync(path, { bigint: true }));
}

/** One file can have several names without symbolic links: upper and lower case, or hard links. */
export function isSameFile(a: string, b: string): boolean {
  const [one, other] = [statOrNull(a), statOrNull(b)];
  return a === b || (one !== null && other !== null && one.ino === other.ino && one.dev === other.dev);
}

/** Whether a file exists, and is one of these. */
export function isAmong(file: string, others: Iterable<string>): boolean {
  return statOrNull(file) !== null && [...others].some((other) => isSameFile(file, other));
}
