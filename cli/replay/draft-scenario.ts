/** The scenario that the draft of a lesson names by `file`. */
import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { withDataFiles } from '../../platform/load/data-files.ts';
import { readScenario } from '../../platform/load/read.ts';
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
