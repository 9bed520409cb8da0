import { dirname, resolve } from 'node:path';
import { decodeText } from '../../sim/files/text.ts';
import { MAX_DATA_LENGTH } from '../../sim/scenario/bounds.ts';
import { withData } from '../../sim/scenario/data.ts';
import { parseRawScenario } from '../../sim/scenario/load.ts';
import { isRawMap } from '../../sim/scenario/raw.ts';
import { readBytes } from '../files/read.ts';
import { describeError, InputError } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';
import { resolveUserPath } from '../shell/user.ts';

/**
 * Adds the contents of the files that a scenario names to its text. The loader reports a file that does
 * not exist. @param overrides may name other files.
 */
export function withDataFiles(text: string, file: string, overrides: readonly string[], env: Shell['env']): string {
  if (![text, ...overrides].some((each) => /matrix|trace|topology/.test(each))) return text;
  const folder = dirname(resolveUserPath(file, env));
  const contents: Record<string, string> = {};
  for (const name of listDataFiles(text, file, overrides)) {
    try {
      contents[name] = decodeText(readBytes(resolve(folder, name), MAX_DATA_LENGTH));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') continue;
      throw new InputError(`${file}: ${name} cannot be read: ${describeError(error)}`);
    }
  }
  return withData(text, contents);
}

/** The names of a matrix, a graph and of traces; none if the text has data already. */
export function listDataFiles(text: string, file: string, overrides: readonly string[]): readonly string[] {
  const raw = parseRawScenario(text, { file, overrides });
  if (!raw.ok || !isRawMap(raw.scenario) || raw.scenario.data !== undefined) return [];
  const { network, churn, config } = raw.scenario;
  const named = [
    isRawMap(network) ? network.matrix : null,
    isRawMap(config) && isRawMap(config.topology) ? config.topology : null,
    ...[churn].flat().map((entry) => (isRawMap(entry) ? entry.trace : null)),
  ];
  return named
    .map((entry) => (isRawMap(entry) ? entry.file : entry))
    .filter((name): name is string => typeof name === 'string');
}
