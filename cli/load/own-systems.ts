/**
 * The user's own systems: `--systems my-systems.ts`, or once for all commands in `package.json`:
 * `"peerscope": { "systems": "my-systems.ts" }`.
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { System } from '../../sim/index.ts';
import { parseJsonLine } from '../cores/journal.ts';
import { isInside } from '../files/read.ts';
import { formatBin, isProgramModule, toProgramModule } from '../maelstrom/bin.ts';
import { InputError } from '../shell/errors.ts';
import { importExternal } from '../shell/import-external.ts';
import type { Bin, Shell } from '../shell/shell.ts';
import { resolveUserPath } from '../shell/user.ts';
import { FAMOUS, famousModuleFor, findFamousScenario } from './famous.ts';

type Systems = ReadonlyMap<string, System>;

/** The shell with the user's own systems. @param option the value of `--systems`. */
export function withOwnSystems(
  outside: Shell,
  option: () => string | undefined,
  named: () => readonly string[],
  bin: () => Bin | undefined = () => undefined,
): Shell {
  const systemsOption = () => {
    const program = bin();
    return program === undefined ? option() : formatBin(program);
  };
  const shell = { ...outside, systemsOption, named, bin, builtInSystems: outside.systems };
  const systems = async () => {
    const module = ownModule(shell);
    // The user's code may fill the heap in a single step.
    if (module !== null) outside.guardMemory?.();
    return addOwnSystems(await outside.systems(), module);
  };
  return { ...shell, systems };
}

/** The path of the module with the user's own systems; null if there are none. */
export function ownModule({
  systemsOption,
  named,
  bin,
  env,
}: Pick<Shell, 'systemsOption' | 'named' | 'bin' | 'env'>): string | null {
  const program = bin?.();
  if (program !== undefined) return toProgramModule(program, env);
  const findFile = (name: string) =>
    existsSync(resolveUserPath(name, env)) ? resolveUserPath(name, env) : findFamousScenario(name);
  const option = systemsOption();
  if (option !== undefined) {
    // `worker` has no file that could tell it: `--systems famous/paid-twice`.
    const scenario = option.startsWith('famous/') ? findFamousScenario(option) : undefined;
    const famous = scenario === undefined ? null : famousModuleFor([scenario]);
    return famous ?? requireFile(resolveUserPath(option, env), `--systems: ${option}`);
  }
  const files = (named?.() ?? []).flatMap((name) => findFile(name) ?? []);
  // A project may have a system with the name of a famous one.
  const ofProject = files[0]?.startsWith(FAMOUS) ? null : findProjectModule(env);
  return ofProject ?? (files.length === 0 ? null : famousModuleFor(files));
}

/**
 * The module that the nearest `package.json` names, in this folder or above it.
 * @param untrusted a folder of submissions. No `package.json` in or below it is read.
 */
export function findProjectModule(env: Shell['env'], folder = '.', untrusted: string | null = null): string | null {
  let start = resolveUserPath(folder, env);
  if (untrusted !== null) {
    // Symbolic links must not give one folder two names.
    const [real, refused] = [start, untrusted].map((path) => realpathSync.native(path));
    if (isInside(real, refused) && dirname(refused) === refused) return null;
    start = isInside(real, refused) ? dirname(refused) : real;
  }
  const file = findUpwards('package.json', start);
  if (file === null) return null;
  const { peerscope } = parseJsonLine(readFileSync(file, 'utf8'), file) as { peerscope?: { systems?: string } };
  const named = peerscope?.systems;
  if (named === undefined) return null;
  return requireFile(resolve(dirname(file), named), `${file}: peerscope.systems: ${named}`);
}

/** @param module the path of a module that exports systems. @throws InputError if it does not. */
export async function addOwnSystems(known: Systems, module: string | null): Promise<Systems> {
  if (module === null) return known;
  if (isProgramModule(module)) {
    const { loadProgramSystems } = await import('./program.ts');
    return new Map([...known, ...(await loadProgramSystems(module)).map((each) => [each.name, each] as const)]);
  }
  const file = relative('.', module);
  // Loaded late, because `--help` needs no system.
  const { systemsIn } = await import('../../protocols/registry.ts');
  const all = new Map(known);
  const own = systemsIn(await importModule(module, file));
  if (own.length === 0)
    throw new InputError(
      `${file}: it exports no system\n  hint: export const ring = defineSystem({ name: 'ring', … })`,
    );
  for (const system of own) {
    if (all.has(system.name)) throw new InputError(`${file}: there is already a system with the name "${system.name}"`);
    all.set(system.name, system);
  }
  return all;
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

async function importModule(module: string, file: string): Promise<object> {
  try {
    // Also a module in JavaScript may import one in TypeScript, or Peerscope.
    const { runTypeScript } = await import('../typescript/hooks.ts');
    await runTypeScript();
    return await importExternal(pathToFileURL(module).href);
  } catch (error) {
    throw new InputError(`${file}: it cannot be loaded\n  ${await describeLoadError(module, error as Error)}`);
  }
}

/** What is wrong, with its place. */
async function describeLoadError(module: string, error: Error): Promise<string> {
  if (/ES Module|outside a module/.test(error.message)) return 'its package.json needs "type": "module"';
  const wrong = await findSyntaxError(module);
  if (wrong !== null) return wrong;
  const { systemFrames } = await import('../../sim/engine/contract-violation.ts');
  const place = systemFrames(error)[0];
  return place === undefined ? error.message : `${error.message}\n  at ${place}`;
}

/** Node does not tell where it is. */
async function findSyntaxError(module: string): Promise<string | null> {
  const { bundleOwnSystems } = await import('../page/own-script.ts');
  try {
    bundleOwnSystems(module);
  } catch (error) {
    const [, file, text, place] = /^Error transforming (.+?): (.+) \((\d+:\d+)\)$/.exec((error as Error).message) ?? [];
    if (file !== undefined) return `${text}\n  at ${relative('.', file)}:${place}`;
  }
  return null;
}
