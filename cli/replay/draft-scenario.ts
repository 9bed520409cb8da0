/** The scenario that the draft of a lesson names by `file`. */
import { existsSync, lstatSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { listDataFiles, withDataFiles } from '../../platform/load/data-files.ts';
import { readScenario } from '../../platform/load/read.ts';
import { InputError, orNull } from '../../platform/process/errors.ts';
import { resolveUserPath } from '../../platform/process/user.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import type { Shell } from '../shell/shell.ts';

/** The path is relative to the lesson. Older drafts have one from the user's folder, so that is tried next. */
export function readDraftScenario(lesson: string, { scenario, overrides }: Recording, { env, err }: Shell): string {
  const beside = isAbsolute(scenario.file) ? scenario.file : join(dirname(lesson), scenario.file);
  const found = [beside, scenario.file].filter((path) => existsSync(resolveUserPath(path, env)));
  const [file = beside, other = file] = found;
  if (resolveUserPath(file, env) !== resolveUserPath(other, env))
    err.write(`${escapeLine(`${lesson}: its scenario is ${file}, not ${other}`)}: paths are relative to the lesson\n`);
  return withDataFiles(readScenario(file, env, []), file, overrides, env);
}

/** A draft that is only played may come from a stranger. So it gets only a scenario beside it, and no data file. */
export function readScenarioBeside(draft: string, { scenario, overrides }: Recording, { env, err }: Shell): string {
  const file = join(dirname(draft), scenario.file);
  const isBeside =
    /^(\.\/)?[^./\\][^/\\]*\.ya?ml$/.test(scenario.file) &&
    orNull(() => lstatSync(resolveUserPath(file, env)).isFile());
  const text = isBeside ? readScenario(file, env, []) : '';
  const others = isBeside ? listDataFiles(text, file, overrides) : [scenario.file];
  if (others.length > 0) {
    const problem = escapeLine(`${draft}: a draft reads only a scenario beside it, but needs ${others.join(', ')}`);
    throw new InputError(`${problem}\n  hint: if you trust the draft, replay --rewrite copies that into it`);
  }
  err.write(`${escapeLine(`${draft}: its scenario is ${file}`)}\n`);
  return text;
}
