/**
 * Which code runs. The first of these counts: `--systems` or `--bin`; the module that the project's
 * `package.json` names, except for files of the gallery; the gallery's module for the system's name.
 * A scenario or a recording never names a path.
 */

import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { escapeLine, shellQuote } from '../sim/base/escape.ts';
import { type Code, formatCommand } from '../sim/report/code.ts';
import type { LoadContext } from './context.ts';
import { FAMOUS, famousModuleFor, findFamousCode, findFamousScenario, galleryCode } from './famous.ts';
import { InputError, orNull } from './process/errors.ts';
import { portableRelative } from './process/paths.ts';
import { commandName, type Env, resolveUserPath } from './process/user.ts';
import { isInside, parseJsonLine, readText } from './read.ts';

export const BIN_HINT =
  'this scenario tests a program, and a file never starts one: add --bin PROGRAM, and --bin-arg ARG for each argument';

export const isProgramSystem = (name = '') => /^maelstrom-/i.test(name);

/** The code that the options of a command name. @throws InputError if they are wrong. */
export function parseCodeOptions(
  { bin, binArg: args = [], systems }: { bin?: string; binArg?: readonly string[]; systems?: string | undefined },
  env: Env,
): Code | null {
  if (bin !== undefined) {
    if (systems !== undefined) throw new InputError('--bin and --systems do not work together');
    const options = [`--bin ${shellQuote(bin)}`, ...args.map((arg) => `--bin-arg=${shellQuote(arg)}`)].join(' ');
    return { kind: 'program', path: resolveUserPath(bin, env), name: bin, args, options };
  }
  if (args.length > 0) throw new InputError('--bin: name the program that gets these arguments');
  if (systems === undefined) return null;
  const path = resolveUserPath(systems, env);
  const options = `--systems ${shellQuote(systems)}`;
  const famous = orNull(() => statSync(path).isFile()) ? null : findFamousCode(systems);
  if (famous !== null) return { ...famous, options };
  return { kind: 'module', path: requireFile(path, `--systems: ${systems}`), name: systems, options };
}

type CodeSetting = Pick<LoadContext, 'givenCode' | 'named' | 'env'>;

/** The code for the files on the command line. `isGuessed`: only the name of a system has led to it. */
export function findCode({ givenCode, named, env }: CodeSetting): (Code & { readonly isGuessed?: boolean }) | null {
  const given = givenCode?.();
  if (given) return given;
  const findFile = (name: string) =>
    existsSync(resolveUserPath(name, env)) ? resolveUserPath(name, env) : findFamousScenario(name);
  const files = (named?.() ?? []).flatMap((name) => findFile(name) ?? []);
  const isOfGallery = files[0]?.startsWith(FAMOUS) === true;
  const project = isOfGallery ? orNull(() => findProjectCode(env)) : findProjectCode(env);
  if (files.length === 0 || (project !== null && !isOfGallery)) return project;
  const module = famousModuleFor(files);
  if (module === null) return null;
  const code = galleryCode(module);
  // Without the option, the files that this command writes would get the project's code.
  return project === null
    ? { ...code, isGuessed: !isOfGallery }
    : { ...code, options: `--systems ${shellQuote(code.name)}` };
}

/** A command that runs the same code as this one. */
export function nextCommand(context: CodeSetting, ...words: readonly string[]): string {
  return escapeLine(
    formatCommand({ program: commandName(context.env), code: orNull(() => findCode(context)) }, ...words),
  );
}

/**
 * The module that the nearest `package.json` names, in this folder or above it.
 * @param untrusted a folder of submissions. No `package.json` in or below it is read.
 */
export function findProjectCode(env: Env, folder = '.', untrusted: string | null = null): Code | null {
  let start = resolveUserPath(folder, env);
  if (untrusted !== null) {
    // Symbolic links must not give one folder two names.
    const [real, refused] = [start, untrusted].map((path) => realpathSync.native(path));
    if (isInside(real, refused) && dirname(refused) === refused) return null;
    start = isInside(real, refused) ? dirname(refused) : real;
  }
  const file = findUpwards('package.json', start);
  if (file === null) return null;
  const { peerscope } = parseJsonLine(readText(file, env), file) as { peerscope?: { systems?: string } };
  const named = peerscope?.systems;
  if (named === undefined) return null;
  const path = requireFile(resolve(dirname(file), named), `${file}: peerscope.systems: ${named}`);
  return { kind: 'module', path, name: portableRelative(resolveUserPath('.', env), path) };
}

/** The file in this folder, or in the nearest one above it. */
function findUpwards(name: string, folder: string): string | null {
  const file = join(folder, name);
  if (existsSync(file)) return file;
  return dirname(folder) === folder ? null : findUpwards(name, dirname(folder));
}

function requireFile(file: string, named: string): string {
  if (existsSync(file)) return file;
  throw new InputError(`${named}: there is no such file`);
}
