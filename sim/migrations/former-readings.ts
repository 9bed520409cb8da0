/**
 * Before 0.21.0, the readers of data files guessed where a file has two readings. This migration
 * writes each such guess into the overrides, as the setting that decides today.
 */
import { parseDelays } from '../files/delays.ts';
import { parseTopology } from '../files/graph.ts';
import type { FileOptions } from '../files/options.ts';
import { DataFileError, Notes, type Refusal } from '../files/reading.ts';
import { parseSessions } from '../files/sessions.ts';
import { parseTable } from '../files/table.ts';
import { asRawMap, isRawMap, type RawMap } from '../scenario/syntax/raw.ts';
import { mapOverrides, readScenario, type StoredRuns } from './overrides.ts';
import { isEarlier } from './releases.ts';

export const FIRST_WITHOUT_GUESSES = '0.21.0';

export function withFormerReadings<T extends StoredRuns>(stored: T): T {
  if (stored.engine === '' || !isEarlier(stored.engine, FIRST_WITHOUT_GUESSES)) return stored;
  return mapOverrides(stored, addFormerReadings);
}

type Reader = (text: string, options: FileOptions) => unknown;

const readSessions: Reader = (text, options) => parseSessions(text, 0, options as object);

/** The overrides with which the scenario's data files give what they gave in an earlier release. */
export function addFormerReadings(scenario: string, overrides: readonly string[]): readonly string[] {
  if (![scenario, ...overrides].some((text) => /\bdata"?[:=]/.test(text))) return overrides;
  const root = readScenario(scenario, overrides);
  const data = asRawMap(root.data);
  const rewritten: Record<string, string> = {};
  const added = listFiles(root).flatMap(({ path, written, read }) => {
    const { file, ...own } = isRawMap(written) ? written : { file: written };
    if (typeof file !== 'string' || typeof data[file] !== 'string') return [];
    if (read === parseTopology && isEmptyGraph(data[file])) return `${path}=[]`;
    const text = rewriteText(data[file]);
    if (text !== data[file]) rewritten[file] = text;
    const former = addLiteralSettings(text, addFormerDefaults(text, own, read), read);
    return Object.keys(former).every((key) => former[key] === own[key])
      ? []
      : `${path}=${JSON.stringify({ file, ...former })}`;
  });
  const hasRewritten = Object.keys(rewritten).length > 0;
  return [...overrides, ...(hasRewritten ? [`data=${JSON.stringify({ ...data, ...rewritten })}`] : []), ...added];
}

function listFiles({ network, config, churn }: RawMap) {
  const traces = [churn].flat().map((entry, index) => ({
    path: `churn.${index}.trace`,
    written: asRawMap(entry).trace,
    read: readSessions,
  }));
  const { topology } = asRawMap(config);
  return [
    { path: 'network.matrix', written: asRawMap(network).matrix, read: parseDelays as Reader },
    { path: 'config.topology', written: isRawMap(topology) ? topology : null, read: parseTopology as Reader },
    ...traces,
  ];
}

/** GML or GraphML without nodes was a graph without links. GraphML in a CDATA section was read as such a one. */
function isEmptyGraph(text: string): boolean {
  if (!/<graphml[\s>]/.test(text)) return /^\s*graph\s*\[/m.test(text) && !/\b(node|edge)\s*\[/i.test(text);
  return !/<(node|edge)[\s/>]/.test(text.replace(/<!\[CDATA\[.*?\]\]>/gs, ''));
}

/** In GML, only decimal entities were decoded. In a table, full-width digits and letters were read as ASCII. */
function rewriteText(text: string): string {
  if (isTable(text))
    return text.replace(/[\uff0d\uff0e\uff10-\uff19\uff21-\uff3a\uff41-\uff5a]/g, (wide) => wide.normalize('NFKC'));
  return /\bgraph\s*\[/.test(text) ? text.replace(/&(?=[a-z]\w*;|#x[\da-f]+;)/gi, '&#38;') : text;
}

const isTable = (text: string) => !/<graphml[\s>]|\bgraph\s*\[|^Topology:/m.test(text);

/** The settings where today's readers take a file in another way, and do not refuse it. */
function addFormerDefaults(text: string, settings: RawMap, read: Reader): RawMap {
  const split = (comments?: true) => {
    let cells = '';
    findRefusal(() => {
      cells = JSON.stringify(parseTable(text, { ...settings, comments }, new Notes()).rows.map((row) => row.cells));
    });
    return cells;
  };
  const former: Record<string, unknown> = { ...settings };
  if (isTable(text) && /[#%]|\/\//.test(text) && split() !== split(true)) former.comments ??= true;
  if (read === parseDelays && /rtt|ping|round.?trip/i.test(text)) former['round-trip'] ??= false;
  return former;
}

/** Each earlier guess was the literal reading. A file that was refused then too stays refused. */
function addLiteralSettings(text: string, settings: RawMap, read: Reader): RawMap {
  const literal = findRefusal(() => read(text, settings))?.literal;
  const more = { ...settings, ...literal };
  return JSON.stringify(more) === JSON.stringify(settings) ? settings : addLiteralSettings(text, more, read);
}

function findRefusal(read: () => unknown): Refusal | null {
  try {
    read();
    return null;
  } catch (error) {
    if (error instanceof DataFileError) return error.refusal;
    throw error;
  }
}
