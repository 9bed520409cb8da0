/** The scenario of a draft: the text in it, or else the file that its key `file` names. */
import { existsSync, lstatSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { escapeLine } from '../sim/base/escape.ts';
import type { Recording } from '../sim/recording/recording.ts';
import type { FileContext } from './context.ts';
import { listDataFiles, withDataFiles } from './data-files.ts';
import { InputError, orNull } from './process/errors.ts';
import { resolveUserPath } from './process/user.ts';
import { readScenario } from './read.ts';

/** The path is relative to the lesson. `--record` writes one from the user's folder, so that is tried next. */
export function readDraftScenario(
  lesson: string,
  { scenario, overrides }: Recording,
  { env, warn }: FileContext,
): string {
  if (scenario.text) return scenario.text;
  const beside = isAbsolute(scenario.file) ? scenario.file : join(dirname(lesson), scenario.file);
  const found = [beside, scenario.file].filter((path) => existsSync(resolveUserPath(path, env)));
  const [file = beside, other = file] = found;
  if (resolveUserPath(file, env) !== resolveUserPath(other, env))
    warn?.(`${escapeLine(`${lesson}: its scenario is ${file}, not ${other}`)}: paths are relative to the lesson\n`);
  return withDataFiles(readScenario(file, env, []), file, overrides, env);
}

/** A draft that is only played may come from a stranger. So it gets only a scenario beside it, and no data file. */
export function readScenarioBeside(
  draft: string,
  { scenario, overrides }: Recording,
  { env, warn }: FileContext,
): string {
  const refuse = (needed: string) =>
    new InputError(
      `${escapeLine(`${draft}: a draft reads only a scenario beside it, but needs ${needed}`)}\n  hint: if you trust it, replay --rewrite embeds the scenario that "file" names, with its data files`,
    );
  const file = join(dirname(draft), scenario.file);
  let { text } = scenario;
  if (text === '') {
    // A symbolic link could lead to any file.
    const isSpecial = orNull(() => !lstatSync(resolveUserPath(file, env)).isFile());
    if (!/^(\.\/)?[^./\\][^/\\]*\.ya?ml$/.test(scenario.file) || isSpecial) throw refuse(scenario.file);
    warn?.(`${escapeLine(`${draft}: its scenario is ${file}`)}\n`);
    text = readScenario(file, env, []);
  }
  const dataFiles = listDataFiles(text, file, overrides);
  if (dataFiles.length > 0) throw refuse(dataFiles.join(', '));
  return text;
}
