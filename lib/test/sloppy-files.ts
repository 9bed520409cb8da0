/**
 * Outside strict mode, JavaScript ignores an assignment to a frozen state, so a test would check other code
 * than the user wrote. The commands load a CommonJS file as strict, but a test runner has loaded it already.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { orNull } from '../../loader/process/errors.ts';
import { portableRelative } from '../../loader/process/paths.ts';
import { parseAs } from '../../loader/typescript/parse.ts';

/** By the roles of a system, which its copies share. */
const known = new WeakMap<object, string | null>();

/** The error for a system from a CommonJS file that is not strict, or that requires such a file; else null. */
export function describeSloppyFile({ roles }: { readonly roles: object }): string | null {
  const file = known.getOrInsertComputed(roles, findSloppyFile);
  if (file === null) return null;
  return `${portableRelative('.', file)}: begin the file with 'use strict', or JavaScript silently ignores an assignment to a frozen state`;
}

function findSloppyFile(roles: object): string | null {
  const isOwn = (each?: NodeJS.Module): each is NodeJS.Module =>
    each !== undefined && /\.c?js$/.test(each.filename) && !/[/\\]node_modules[/\\]/.test(each.filename);
  const exportsSystem = ({ exports }: NodeJS.Module) =>
    [exports, ...Object.values(Object(exports))].some((each) => each?.roles === roles);
  const modules = new Set(
    Object.values(createRequire(import.meta.url).cache)
      .filter(isOwn)
      .filter(exportsSystem),
  );
  for (const { children } of modules) for (const child of children.filter(isOwn)) modules.add(child);
  return Array.from(modules, ({ filename }) => filename).find(isSloppy) ?? null;
}

/** An ES module, which is always strict, does not parse as a script. */
function isSloppy(file: string): boolean {
  const program = parseAs('script', orNull(() => readFileSync(file, 'utf8')) ?? "'use strict'");
  return (
    !(program instanceof Error) && !program.body.some((node) => 'directive' in node && node.directive === 'use strict')
  );
}
