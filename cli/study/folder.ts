/** The folder of a study: all that someone else needs to read, check and repeat it. */

import { basename } from 'node:path';
import { stringify } from 'yaml';
import packageJson from '../../package.json' with { type: 'json' };
import { findCode } from '../../platform/load/code.ts';
import { bundle, loadAsset } from '../../platform/page/bundle.ts';
import { escapeHtml, renderDocument, renderHtmlFile, runData } from '../../platform/page/html.ts';
import { InputError } from '../../platform/process/errors.ts';
import { portableJoin } from '../../platform/process/paths.ts';
import { resolveUserPath } from '../../platform/process/user.ts';
import { csvText } from '../../sim/report/csv.ts';
import { buildCurves } from '../../sim/tools/study/curves.ts';
import { toObservation } from '../../sim/tools/study/measures.ts';
import { buildPanels } from '../../sim/tools/study/panels.ts';
import type { CellResult, Results } from '../../sim/tools/study/results.ts';
import type { RunResult } from '../../sim/tools/study/run.ts';
import { rankedValue } from '../../sim/tools/study/statistics.ts';
import { encodeRun } from '../../web/link.ts';
import { tryWrite } from '../cores/journal.ts';
import { writeAtomically } from '../files/write.ts';
import type { Shell } from '../shell/shell.ts';
import type { LoadedStudy } from './load.ts';
import { plotFile, plotName } from './plot-file.ts';
import { reportHtml } from './report.ts';
import { curveRows, differenceRows, estimateRows, runsParquet } from './tables.ts';

export interface FinishedStudy extends LoadedStudy {
  readonly results: Results;
  readonly code: string;
}

export const STUDY = 'study.yaml';
export const SCENARIO = 'scenario.yaml';

/** The copy of a study's scenario: `scenario.yaml`, `scenario-2.yaml`, … */
export function scenarioFile(index: number): string {
  return index === 0 ? SCENARIO : `scenario-${index + 1}.yaml`;
}

/** The folder for a study, if the user names none. */
export function defaultFolder(file: string): string {
  return `out/studies/${basename(file).replace(/\.ya?ml$/, '')}`;
}

/** Written before the first run, so that a journal always has its study beside it. */
export function writeStudy(folder: string, { plain, sources }: LoadedStudy, { env }: Shell): void {
  const entries = sources.map(({ label, set }, index) => [label, { file: scenarioFile(index), set }] as const);
  const scenario = typeof plain.scenario === 'string' ? SCENARIO : Object.fromEntries(entries);
  const texts = Object.fromEntries(sources.map(({ text }, index) => [scenarioFile(index), text]));
  write(folder, { [STUDY]: stringify({ ...plain, scenario }), ...texts }, env);
}

export async function writeResults(folder: string, finished: FinishedStudy, shell: Shell): Promise<void> {
  const { results, code } = finished;
  const links = await Promise.all(results.cells().map((cell) => linkTo(cell, finished)));
  const curves = buildCurves(results);
  const files = {
    'results.csv': csvText(estimateRows(results)),
    'differences.csv': csvText(differenceRows(results)),
    ...(curves.length > 0 && { 'curves.csv': csvText(curveRows(curves)) }),
    'runs.parquet': runsParquet(results),
    ...Object.fromEntries([...curves, ...buildPanels(results)].map((panel) => [plotName(panel), plotFile(panel)])),
    'CITATION.cff': citation(finished),
    'run.html': await renderRunViewer(shell),
    'report.html': reportHtml({ results, links, code, style: await loadAsset('./web/page.css') }),
  };
  write(folder, files, shell.env);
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

function write(folder: string, files: Readonly<Record<string, string | Uint8Array>>, env: Shell['env']): void {
  for (const [name, content] of Object.entries(files)) {
    const file = portableJoin(folder, name);
    tryWrite(file, () => writeAtomically(resolveUserPath(file, env), content));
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
  const run = runData(scenario, { seed, overrides: cell.set });
  return `run.html#${await encodeRun(run)}`;
}

/** See citation-file-format.github.io. */
function citation({ results, code }: FinishedStudy): string {
  const { version } = packageJson;
  return stringify({
    'cff-version': '1.2.0',
    message: 'Please cite this study with the simulator that made it.',
    type: 'dataset',
    title: results.study.question,
    authors: [{ name: 'The authors of the study' }],
    references: [
      {
        type: 'software',
        title: 'Peerscope',
        version,
        authors: [{ name: 'The Peerscope authors' }],
        notes: `code ${code}, Node ${process.versions.node}`,
      },
    ],
  });
}
