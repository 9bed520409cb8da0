/** The files of a class on the disk: all that are in a folder and its subfolders, or one zip file. */
import { type Dirent, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Shell } from '../../../cli/shell/shell.ts';
import { describeError, tryOrExplain } from '../../../loader/process/errors.ts';
import { resolveUserPath } from '../../../loader/process/user.ts';
import { isFolder, isInside } from '../../../loader/read.ts';
import type { InputFile } from '../homework/files.ts';
import { TOOL_FOLDER } from '../homework/unpack.ts';

export interface DiskFile extends InputFile {
  readonly path: string;
}

/** @throws InputError if the folder or the zip file itself cannot be read. */
export function listHomework(named: string, env: Shell['env']): readonly DiskFile[] {
  return tryOrExplain(named, () => {
    const root = realpathSync(resolveUserPath(named, env));
    return isFolder(named, env) ? listFolder(root, '') : [toFile(root, basename(named))];
  });
}

function listFolder(root: string, under: string): readonly DiskFile[] {
  return readdirSync(join(root, under), { withFileTypes: true }).flatMap((entry) => {
    const name = under + entry.name;
    try {
      return listEntry(root, name, entry);
    } catch (error) {
      return unreadable(join(root, name), name, describeError(error));
    }
  });
}

function listEntry(root: string, name: string, entry: Dirent): DiskFile | readonly DiskFile[] {
  const path = join(root, name);
  // Its files are never read, so they need not be listed.
  if (entry.isDirectory() && TOOL_FOLDER.test(`${name}/`)) return unreadable(path, `${name}/`, 'it is a folder');
  if (entry.isDirectory()) return listFolder(root, `${name}/`);
  // An archive can have symbolic links to any file of the teacher's.
  if (!isInside(realpathSync(path), root))
    return unreadable(path, name, 'it is a symbolic link that leaves the folder');
  return toFile(path, name);
}

function toFile(path: string, name: string): DiskFile {
  const stats = statSync(path);
  if (!stats.isFile()) return unreadable(path, name, 'it is not a regular file');
  return { path, name, size: stats.size, read: () => tryOrExplain('it cannot be read', () => readFileSync(path)) };
}

function unreadable(path: string, name: string, why: string): DiskFile {
  const read = () => {
    throw new Error(why);
  };
  return { path, name, size: 0, read };
}
