/** Expands `*` and `?` in the names of files, since the shells of Windows leave that to the program. */
import { existsSync, readdirSync } from 'node:fs';
import { sep } from 'node:path';
import { orNull } from '../../loader/process/errors.ts';
import { portableJoin } from '../../loader/process/paths.ts';
import { resolveUserPath } from '../../loader/process/user.ts';
import type { Shell } from '../shell/shell.ts';

/** The matching paths in alphabetical order. As in a POSIX shell, a pattern without a match stays as it is. */
export function expandWildcards(pattern: string, env: Shell['env']): readonly string[] {
  const exists = (path: string) => existsSync(resolveUserPath(path, env));
  const [, start, rest] = /^([^*?]*\/|)([^/]*[*?].*)$/.exec(pattern.replaceAll(sep, '/')) ?? [];
  if (rest === undefined || exists(pattern)) return [pattern];
  const namesIn = (folder: string, part: string) =>
    /[*?]/.test(part)
      ? (orNull(() => readdirSync(resolveUserPath(folder, env))) ?? []).filter((name) => matchesName(name, part)).sort()
      : [part];
  let paths = [start];
  for (const part of rest.split('/'))
    paths = paths.flatMap((path) => namesIn(path, part).map((name) => portableJoin(path, name)));
  const matches = paths.filter(exists);
  return matches.length === 0 ? [pattern] : matches;
}

function matchesName(name: string, pattern: string): boolean {
  const source = RegExp.escape(pattern).replaceAll('\\?', '.').replaceAll('\\*', '.*');
  const isHidden = name.startsWith('.') && !pattern.startsWith('.');
  return !isHidden && new RegExp(`^${source}$`).test(name);
}
