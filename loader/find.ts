/** Finds the file that a name on the command line means: the user's own, or a shipped scenario or lesson. */

import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { nearestFew } from '../sim/scenario/errors/nearest.ts';
import type { FileContext } from './context.ts';
import { famousScenarios, findFamousScenario } from './famous.ts';
import { InputError } from './process/errors.ts';
import { PROJECT } from './process/installation.ts';
import { portableRelative } from './process/paths.ts';
import { type Env, resolveUserPath } from './process/user.ts';

const FOLDER = join(PROJECT, 'scenarios');
const ENDING = /\.ya?ml$/;
/** The manual writes the paths of a clone. With the installed package, the user's folder lacks them. */
const CLONE_FOLDER = /^(\.[\\/])?scenarios[\\/]/;

/** The file that a user means; the same text if there is none. @throws InputError for several. */
export function resolveScenario(name: string, env: Env): string {
  if (existsSync(resolveUserPath(name, env))) return name;
  const wanted = name.replace(CLONE_FOLDER, '').replace(ENDING, '');
  const names = scenarioNames();
  const fitting = names.includes(wanted)
    ? [wanted]
    : names.filter((known) => !CLONE_FOLDER.test(name) && known.endsWith(`/${wanted}`));
  if (fitting.length === 0) {
    const famous = findFamousScenario(name);
    return famous === undefined ? name : shippedScenarioPath(famous, env);
  }
  // `chord` alone means the tour of the original Chord.
  const found = fitting.length === 1 ? fitting[0] : fitting.find((known) => known === `originals/${wanted}`);
  if (found !== undefined) return shippedScenarioPath(`${found}.yaml`, env);
  throw new InputError(`${name}: several scenarios have this name\n${fitting.map((each) => `  ${each}`).join('\n')}`);
}

/** A name with an extension probably means a file of the user's own. */
export const looksLikeFile = (name: string): boolean => ENDING.test(name);

/** Like `resolveScenario`, with a warning if a shipped scenario stands in for a missing file. */
export function chooseScenario(name: string, { env, warn }: FileContext): string {
  const file = resolveScenario(name, env);
  if (file !== name && looksLikeFile(name)) warn?.(`${name}: there is no such file here; using the shipped ${file}\n`);
  return file;
}

/** The file of a shipped recording, for `lessons/NAME` or `lectures/NAME`; otherwise the same text. */
export function resolveLesson(name: string, env: Env): string {
  const file = `${CLONE_FOLDER.test(name) ? name.replace(CLONE_FOLDER, '').replace(/\.recording$/, '') : name}.recording`;
  const isShipped = !existsSync(resolveUserPath(name, env)) && existsSync(join(FOLDER, file));
  return isShipped ? shippedScenarioPath(file, env) : name;
}

/** A file in the folder of scenarios, as the user would write it. */
export function shippedScenarioPath(file: string, env: Env): string {
  return portableRelative(resolveUserPath('.', env), resolve(FOLDER, file));
}

/** The most similar names, for a hint. */
export function similarNames(name: string): readonly string[] {
  return nearestFew(name.replace(ENDING, ''), [...scenarioNames(), ...famousScenarios().keys()]);
}

/** Relative to the folder, without an extension: `originals/chord`. */
function scenarioNames(): readonly string[] {
  if (!existsSync(FOLDER)) return [];
  return readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => join(file).replaceAll('\\', '/').replace(ENDING, ''))
    .sort();
}
