/**
 * The gallery of famous bugs. Its systems are written as a user's own are, and are loaded in the same
 * way, but only if a file on the command line needs one.
 */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Code } from '../sim/report/code.ts';
import { orNull } from './process/errors.ts';
import { PROJECT } from './process/installation.ts';
import { portableRelative } from './process/paths.ts';

export const FAMOUS = join(PROJECT, 'docs/examples/famous');

const RUN_FILE = /\.(ya?ml|rec|recording)$/;

/** A larger file has measured data in it, or is something else. */
const MAX_BYTES = 8_000_000;

/** The paths of the scenarios, by name: `famous/paid-twice`, `famous/paid-twice/hunt`. */
export function famousScenarios(): ReadonlyMap<string, string> {
  const nameOf = (file: string) => `famous/${file.replace(/\.yaml$/, '').replace(/^(.+)\/\1$/, '$1')}`;
  return new Map(listGalleryFiles('.yaml').map((file) => [nameOf(file), join(FAMOUS, file)]));
}

/** The path of the scenario with this name, with or without `famous/`. */
export function findFamousScenario(name: string): string | undefined {
  return famousScenarios().get(`famous/${name.replace(/^famous\/|\.ya?ml$/g, '')}`);
}

export function galleryCode(path: string): Code {
  return { kind: 'gallery', path, name: `famous/${portableRelative(FAMOUS, path)}` };
}

/** For `--systems`: the name of a module (`famous/raft/raft.ts`) or of a scenario (`famous/paid-twice`). */
export function findFamousCode(name: string): Code | null {
  if (!name.startsWith('famous/')) return null;
  const scenario = findFamousScenario(name);
  const module = scenario === undefined ? join(FAMOUS, '..', name) : famousModuleFor([scenario]);
  return module?.endsWith('.ts') && existsSync(module) ? galleryCode(module) : null;
}

/** The modules of all famous systems: each has the name of its system. */
export function famousModules(): readonly string[] {
  const definesIt = (file: string) => readFileSync(file, 'utf8').includes(`name: '${basename(file, '.ts')}'`);
  return listGalleryFiles('.ts')
    .map((file) => join(FAMOUS, file))
    .filter(definesIt);
}

/**
 * The module with the famous systems that are named in these files (scenarios, studies, recordings, HTML)
 * and in the scenarios and recordings of these folders; null if there are none.
 */
export function famousModuleFor(paths: readonly string[]): string | null {
  const systemIn = (file: string) => /(?:^|\\n|[{,])\s*"?system"?: *["']?([\w-]+)/m.exec(readRunText(file))?.[1];
  const names = new Set(paths.flatMap((path) => listRuns(path)).map((file) => `${systemIn(file)}.ts`));
  const isNamed = (module: string) => names.has(basename(module));
  const modules = listGalleryFiles('.ts').some(isNamed) ? famousModules().filter(isNamed) : [];
  return modules.length > 1 ? join(FAMOUS, 'index.ts') : (modules[0] ?? null);
}

/** The path itself, unless it is a folder. */
function listRuns(path: string): readonly string[] {
  const entries = orNull(() => readdirSync(path, { withFileTypes: true }));
  if (entries === null) return [path];
  return entries
    .filter((entry) => (entry.isDirectory() ? !/^(\.|node_modules$)/.test(entry.name) : RUN_FILE.test(entry.name)))
    .flatMap(({ name }) => listRuns(join(path, name)));
}

/** The command itself says what is wrong with a file that cannot be read. */
function readRunText(file: string): string {
  try {
    const found = statSync(file);
    const text = found.isFile() && found.size < MAX_BYTES ? readFileSync(file, 'utf8') : '';
    return /<script type="application\/json" id="run">(.*)/.exec(text)?.[1] ?? text;
  } catch {
    return '';
  }
}

function listGalleryFiles(ending: string): readonly string[] {
  if (!existsSync(FAMOUS)) return [];
  return readdirSync(FAMOUS, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => file.endsWith(ending))
    .sort();
}
