/** The folder of a study: all that someone else needs to read, check and repeat it. */

import { basename } from 'node:path';
import type { OutputFolder } from '../../../cli/files/output-folder.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { findCode } from '../../../loader/code.ts';
import { InputError } from '../../../loader/process/errors.ts';
import { portableJoin } from '../../../loader/process/paths.ts';
import packageJson from '../../../package.json' with { type: 'json' };
import { escapeHtml } from '../../../sim/base/escape.ts';
import { counted } from '../../../sim/base/format.ts';
import { decodeTextLossy } from '../../../sim/files/text.ts';
import { csvText } from '../../../sim/report/csv.ts';
import { encodeRun } from '../../web/browser/link.ts';
import { bundle, loadAsset } from '../../web/page/bundle.ts';
import { renderDocument, renderHtmlFile, runData } from '../../web/page/html.ts';
import { buildCurves } from '../curves.ts';
import { toObservation } from '../measures.ts';
import type { Panel } from '../panels.ts';
import { type CellResult, Results } from '../results.ts';
import type { RunResult } from '../run.ts';
import { rankedValue } from '../statistics.ts';
import { CITATION, formatCitation } from './citation.ts';
import { type Copies, createCopies, normalizeYaml, scenarioFile } from './copies.ts';
import { isJournal, journalName, readFirstLine } from './journal.ts';
import type { LoadedStudy } from './load.ts';
import { listPlots, listPossiblePlots, plotFile, plotName } from './plot-file.ts';
import { reportHtml } from './report.ts';
import type { Shard } from './shard.ts';
import { curveRows, differenceRows, estimateRows, runsParquet } from './tables.ts';

export interface FinishedStudy extends LoadedStudy {
  readonly results: Results;
  readonly code: string;
  readonly prepared: PreparedFolder;
}

export interface PreparedFolder {
  /** The copies that are still to be written, because those of a finished study have their names. */
  readonly deferred: Copies;
  /** What the files with the names of the copies said before the first run. */
  readonly before: Copies;
}

/** It stands beside the results of an interrupted study. */
const INCOMPLETE = 'INCOMPLETE.txt';

export const hasFinishedStudy = (folder: OutputFolder): boolean =>
  folder.read('results.csv') !== null && folder.read(INCOMPLETE) === null;

/** The folder for a study, if the user names none. */
export function defaultFolder(file: string): string {
  return `out/studies/${basename(file).replace(/\.ya?ml$/, '')}`;
}

/**
 * Writes the copies before the first run, so that a journal has its study beside it. A finished study
 * keeps its own copies, until the new one is complete.
 * @param shard null if the command will also write the results.
 * @throws InputError before any change, if one of the user's files is in the way.
 */
export async function prepareFolder(
  folder: OutputFolder,
  loaded: LoadedStudy,
  shard: Shard | null,
  { env }: Shell,
): Promise<PreparedFolder> {
  const copies = createCopies(loaded);
  // A file of the user that says the same can serve as the copy, and keeps its comments.
  const files = Object.entries(copies).filter(
    ([name, text]) => folder.owns(name) || normalizeYaml(readText(folder, name)) !== normalizeYaml(text),
  );
  const name = journalName(shard);
  const journal = isJournal(readFirstLine(portableJoin(folder.path, name), env)) ? {} : { [name]: '' };
  const due = Object.fromEntries(files);
  await folder.reserve([...Object.keys({ ...due, ...journal }), ...(shard === null ? listResultFiles(loaded) : [])]);
  return folder.exclusively(async () => {
    const isTaken = hasFinishedStudy(folder);
    await folder.write(isTaken ? journal : { ...due, ...journal });
    const before = Object.fromEntries(Object.keys(copies).map((name) => [name, readText(folder, name)]));
    return { deferred: isTaken ? due : {}, before };
  });
}

const readText = (folder: OutputFolder, name: string) => decodeTextLossy(folder.read(name) ?? new Uint8Array());

/** The copies that another study has replaced since `prepareFolder`. */
export function findReplacedCopies(folder: OutputFolder, finished: FinishedStudy): Copies {
  const isReplaced = ([name, text]: [string, string]) =>
    ![text, finished.prepared.before[name]].includes(readText(folder, name)) && folder.owns(name);
  return Object.fromEntries(Object.entries(createCopies(finished)).filter(isReplaced));
}

/** The files of `writeResults`. @param plots by default, all that the study may draw. */
function listResultFiles({ study }: LoadedStudy, plots?: readonly Panel[]): readonly string[] {
  const results = new Results(study);
  const curves = buildCurves(results);
  const tables = ['results.csv', 'differences.csv', ...(curves.length > 0 ? ['curves.csv'] : []), 'runs.parquet'];
  return [...tables, ...(plots ?? listPossiblePlots(results)).map(plotName), CITATION, 'run.html', 'report.html'];
}

/** The files that an earlier study has left in the folder. They stay, because a paper may use them. */
export function listLeftovers(folder: OutputFolder, loaded: FinishedStudy): readonly string[] {
  const current = new Set([
    INCOMPLETE,
    ...Object.keys(createCopies(loaded)),
    ...listResultFiles(loaded, listPlots(loaded.results)),
  ]);
  return folder
    .listWritten()
    .filter((name) => !current.has(name))
    .sort();
}

export async function writeResults(folder: OutputFolder, finished: FinishedStudy, shell: Shell): Promise<void> {
  const { results, code } = finished;
  const { version } = packageJson;
  const links = await Promise.all(results.cells().map((cell) => linkTo(cell, finished)));
  const curves = buildCurves(results);
  const missing = results.missing().length;
  const files = {
    // It comes first, so that no kill leaves a part of the results without it.
    ...(missing > 0 && {
      [INCOMPLETE]: `These results lack ${counted(missing, 'run')}. The same command continues the study.\n`,
    }),
    ...finished.prepared.deferred,
    ...findReplacedCopies(folder, finished),
    'results.csv': csvText(estimateRows(results)),
    'differences.csv': csvText(differenceRows(results)),
    ...(curves.length > 0 && { 'curves.csv': csvText(curveRows(curves)) }),
    'runs.parquet': runsParquet(results),
    ...Object.fromEntries(listPlots(results).map((panel) => [plotName(panel), plotFile(panel)])),
    [CITATION]: formatCitation({ title: results.study.question, version, code, node: process.versions.node }),
    'run.html': await renderRunViewer(shell),
    'report.html': reportHtml({ results, links, code, style: await loadAsset('./extensions/web/browser/page.css') }),
  };
  await folder.write(files);
  if (missing === 0) folder.remove(INCOMPLETE);
}

/** The HTML file that the points of the plots link to. A system that needs Node still gets its results. */
async function renderRunViewer(shell: Shell): Promise<string> {
  try {
    return renderHtmlFile('A run', null, await bundle(findCode(shell)));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return renderDocument({ title: 'A run', policy: [], head: '', body: `<pre>${escapeHtml(error.message)}</pre>` });
  }
}

/** The URL of the cell's median run. */
async function linkTo({ cell, runs }: CellResult, { results, sources }: FinishedStudy): Promise<string> {
  const { y } = results.study.plot;
  const rank = (run: RunResult) => rankedValue(toObservation(run, y)) ?? 0;
  const sorted = runs.toSorted((a, b) => rank(a) - rank(b));
  // An interrupted study may have no run of this cell yet.
  const seed = sorted[Math.floor((sorted.length - 1) / 2)]?.seed ?? '1';
  const scenario = { file: scenarioFile(cell.scenario), text: sources[cell.scenario].text };
  const run = runData(scenario, { seed, overrides: cell.singleRun });
  return `run.html#${await encodeRun(run)}`;
}
