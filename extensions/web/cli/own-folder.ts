/** The files of a user's folder that a site may have. Nothing else is ever read for it. */
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { Shell } from '../../../cli/shell/shell.ts';
import { describeError, InputError, orNull } from '../../../loader/process/errors.ts';
import { portableJoin } from '../../../loader/process/paths.ts';
import { commandName, resolveUserPath } from '../../../loader/process/user.ts';
import { shellQuote } from '../../../sim/base/escape.ts';

export interface OwnFolder {
  /** Relative to the folder, with `/`, sorted as people number them: 2 before 10. */
  readonly names: readonly string[];
  /** The path of a file as the user would type it. */
  pathOf(name: string): string;
}

/** Why a file is not among the names. */
export const NOT_PUBLIC = 'expected a file in this folder that is not hidden';

const isPrivate = (name: string) => name.startsWith('.') || name === 'node_modules';

/** @throws InputError if it is no folder. */
export function ownFolder(folder: string, env: Shell['env']): OwnFolder {
  try {
    const names = listPublicFiles(realpathSync(resolveUserPath(folder, env)), '');
    return {
      names: names.sort(new Intl.Collator('en', { numeric: true }).compare),
      pathOf: (name) => portableJoin(folder, name),
    };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOTDIR')
      throw new InputError(`${folder}: it is not a folder\n  hint: for one file, use ${commandName(env)} page`);
    if (code !== 'ENOENT') throw new InputError(`${folder}: ${describeError(error)}`);
    throw new InputError(
      `${folder}: there is no such folder\n  hint: ${commandName(env)} new ${shellQuote(folder)} --for course`,
    );
  }
}

function listPublicFiles(root: string, under: string): string[] {
  return readdirSync(join(root, under), { withFileTypes: true }).flatMap((entry) => {
    const name = under + entry.name;
    if (isPrivate(entry.name)) return [];
    if (entry.isDirectory()) return listPublicFiles(root, `${name}/`);
    return entry.isFile() || leadsToPublicFile(root, name) ? [name] : [];
  });
}

/** For a symbolic link. */
function leadsToPublicFile(root: string, name: string): boolean {
  const target = orNull(() => realpathSync(join(root, name)));
  if (target === null || !target.startsWith(root + sep)) return false;
  return !relative(root, target).split(sep).some(isPrivate) && statSync(target).isFile();
}
