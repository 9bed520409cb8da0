/** Reads the data files that a scenario names, such as traces and delay matrices. */

import { realpathSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { decodeText } from '../sim/files/text.ts';
import { outsideKey, withData } from '../sim/scenario/data/data.ts';
import { MAX_DATA_LENGTH } from '../sim/scenario/language/bounds.ts';
import { parseRawScenario, type Scenario } from '../sim/scenario/load.ts';
import { asRawMap, isRawMap, type RawMap } from '../sim/scenario/syntax/raw.ts';
import { describeError, InputError, orNull } from './process/errors.ts';
import { type Env, resolveUserPath } from './process/user.ts';
import { readBytes } from './read.ts';

/**
 * Adds the contents of the files that a scenario names to its text. The loader reports a file that does
 * not exist. @param overrides may name other files.
 * @param alternatives the overrides of further runs that share the text, such as those of a study.
 */
export function withDataFiles(
  text: string,
  file: string,
  overrides: readonly string[],
  env: Env,
  alternatives: readonly (readonly string[])[] = [],
): string {
  const others = alternatives.filter(mayNameFile);
  if (!mayNameFile([text, ...overrides]) && others.length === 0) return text;
  const names = new Set([overrides, ...others].flatMap((each) => listDataFiles(text, file, each)));
  const folder = dirname(resolveUserPath(file, env));
  const contents: Record<string, string> = {};
  for (const name of names) {
    try {
      contents[name] = decodeText(readBytes(resolve(folder, name), MAX_DATA_LENGTH));
      const outside = findPathOutside(folder, name);
      if (outside !== null) contents[outsideKey(name)] = outside;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') continue;
      throw new InputError(`${file}: ${name} cannot be read: ${describeError(error)}`);
    }
  }
  return withData(text, contents);
}

const mayNameFile = (texts: readonly string[]) => texts.some((each) => /matrix|trace|topology/.test(each));

/**
 * A stranger's scenario could embed any of the user's files in a recording, also through a symbolic
 * link, so the report names such a file. @returns its path from the folder; null if it is inside.
 */
function findPathOutside(folder: string, name: string): string | null {
  const path = resolve(folder, name);
  // A pipe has no real path.
  const fromFolder = orNull(() => relative(realpathSync(folder), realpathSync(path))) ?? relative(folder, path);
  return isAbsolute(fromFolder) || fromFolder.split(sep)[0] === '..' ? fromFolder.replaceAll(sep, '/') : null;
}

/** The paths of the embedded files that were read from outside the scenario's folder. */
export function listOutsideFiles({ text, file }: Pick<Scenario, 'text' | 'file'>): readonly string[] {
  const raw = parseRawScenario(text, { file });
  const data = asRawMap(raw.ok ? asRawMap(raw.scenario).data : null);
  return Object.keys(data).flatMap((name) => data[outsideKey(name)]?.toString().trim() ?? []);
}

/** The names of a matrix, a graph and of traces, also in `hunt.vary`; none if the text has data already. */
export function listDataFiles(text: string, file: string, overrides: readonly string[]): readonly string[] {
  const parse = (...more: string[]) => {
    const raw = parseRawScenario(text, { file, overrides: [...overrides, ...more] });
    return raw.ok ? asRawMap(raw.scenario) : {};
  };
  const scenario = parse();
  if (scenario.data !== undefined) return [];
  const varied = Object.entries(asRawMap(asRawMap(scenario.hunt).vary)).flatMap(([path, values]) =>
    [values].flat().map((value) => parse(`${path}=${JSON.stringify(value)}`)),
  );
  return [...new Set([scenario, ...varied].flatMap(listNamedFiles))];
}

function listNamedFiles({ network, churn, config }: RawMap): readonly string[] {
  const named = [
    isRawMap(network) ? network.matrix : null,
    isRawMap(config) && isRawMap(config.topology) ? config.topology : null,
    ...[churn].flat().map((entry) => (isRawMap(entry) ? entry.trace : null)),
  ];
  return named
    .map((entry) => (isRawMap(entry) ? entry.file : entry))
    .filter((name): name is string => typeof name === 'string');
}
