/** The end of a study, after its last run or after a merge of its shards. */

import type { OutputFolder } from '../../../cli/files/output-folder.ts';
import { EXIT, type ExitCode } from '../../../cli/shell/exit-code.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { escapeLine } from '../../../sim/base/escape.ts';
import { compareWithPublished } from '../comparison.ts';
import type { Results } from '../results.ts';
import { type FinishedStudy, findReplacedCopies, hasFinishedStudy, listLeftovers, writeResults } from './folder.ts';
import { type JournalLine, readJournals, studyJournal, toJournalLine } from './journal.ts';

const BUSY_FOLDER = `warning: another study has used this folder meanwhile. The journal keeps its runs, but these results replace its files
  hint: --out gives each study its own folder
`;

/** Writes the folder of a study that has tried all its runs. @param lines what the journal had before. */
export async function finishStudy(
  folder: OutputFolder,
  finished: FinishedStudy,
  lines: readonly JournalLine[],
  shell: Shell,
): Promise<ExitCode> {
  await folder.exclusively(() => saveStudy(folder, finished, lines, shell));
  shell.err.write(`${escapeLine(folder.path)}/report.html has the plots; open it in a browser\n`);
  return exitCodeFor(finished.results);
}

/** Writes the results of the runs so far, unless they would replace those of a finished study. */
export async function saveInterrupted(
  folder: OutputFolder,
  finished: FinishedStudy,
  lines: readonly JournalLine[],
  shell: Shell,
): Promise<void> {
  const path = escapeLine(folder.path);
  await folder.exclusively(async () => {
    if (hasFinishedStudy(folder)) {
      shell.err.write(`${path} keeps the results of its finished study. Only the journal has the new runs.\n`);
      return;
    }
    await saveStudy(folder, finished, lines, shell);
    shell.err.write(`${path}/report.html has the runs so far.\n`);
  });
}

/** The caller must hold the folder's lock. */
async function saveStudy(folder: OutputFolder, finished: FinishedStudy, lines: readonly JournalLine[], shell: Shell) {
  if (Object.keys(findReplacedCopies(folder, finished)).length > 0) shell.err.write(BUSY_FOLDER);
  // The journal comes first: its migration reads the citation, which is replaced next.
  saveJournal(folder, finished, lines, shell);
  await writeResults(folder, finished, shell);
}

/** Call it before the results are printed, so that they stay on the screen. */
export function warnOfLeftovers(folder: OutputFolder, finished: FinishedStudy, shell: Shell): void {
  const leftovers = listLeftovers(folder, finished).join(', ');
  if (leftovers !== '')
    shell.err.write(`warning: left from an earlier study, and not updated: ${escapeLine(leftovers)}\n`);
}

/** Keeps the lines that other studies have added meanwhile. The caller must hold the folder's lock. */
export function saveJournal(
  { path }: OutputFolder,
  { results, code }: FinishedStudy,
  before: readonly JournalLine[],
  { env }: Shell,
): void {
  const journal = studyJournal(path, env);
  const known = sortJournal(results, before, code);
  journal.write([...known, ...readJournals([path], env, { except: known, canRemake: true })]);
}

/** A whole study also fails if a result's interval misses its published band. */
export function exitCodeFor(results: Results): ExitCode {
  const ofRuns = exitCodeForRuns(results);
  if (ofRuns !== EXIT.ok) return ofRuns;
  const isOutside = compareWithPublished(results).some(({ agreement }) => agreement === 'outside');
  return isOutside ? EXIT.expectationFailed : EXIT.ok;
}

/** Not 0 if a run could not finish, was different when it was repeated, or violated the contract. */
export function exitCodeForRuns(results: Results): ExitCode {
  if (results.aborted.size > 0) return EXIT.incomplete;
  if (results.runs().some(({ unrepeatable }) => unrepeatable)) return EXIT.diverged;
  const isBroken = results.cells().some(({ runs }) => runs.some(({ broke }) => broke !== undefined));
  return isBroken ? EXIT.expectationFailed : EXIT.ok;
}

/** The runs of this study by cell and seed, then all others as they were. */
export function sortJournal(results: Results, before: readonly JournalLine[], code: string): readonly JournalLine[] {
  const ours = results.runs().map((run) => toJournalLine(run, code));
  const names = new Set(ours.map(({ run }) => run));
  return [...ours, ...before.filter((line) => line.code !== code || !names.has(line.run))];
}
