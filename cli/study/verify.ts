/**
 * `verify --sample 20 STUDY`: repeats some runs of a study. Those of this version must give exactly
 * the same numbers. A later version may measure more, or give another run, so differences in older
 * lines are only counted.
 */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findCode, nextCommand } from '../../platform/load/code.ts';
import { isFolder, readText } from '../../platform/load/read.ts';
import { InputError } from '../../platform/process/errors.ts';
import { resolveUserPath } from '../../platform/process/user.ts';
import { counted } from '../../sim/base/format.ts';
import { createTask, hashOfScenario, type RunResult } from '../../sim/tools/study/run.ts';
import { codeHash } from '../cores/code-hash.ts';
import { threadCount } from '../cores/pool.ts';
import { EXIT, type ExitCode, exitAfter } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { defaultFolder, SCENARIO, scenarioFile } from './folder.ts';
import { JOURNAL, type JournalLine, readJournals } from './journal.ts';
import { createThreadPool, runMissing } from './runs.ts';

/** @param file the study, or the folder with its results. */
export async function verifyStudy(file: string, sample: number, shell: Shell): Promise<ExitCode> {
  const folder = findResultsFolder(file, shell.env);
  if (!existsSync(resolveUserPath(join(folder, JOURNAL), shell.env)))
    throw new InputError(`${folder}: there is no ${JOURNAL}\n  hint: ${nextCommand(shell, 'study', file)} makes one`);
  const texts = readScenarios(folder, shell.env);
  const code = await codeHash(findCode(shell));
  const journal = readJournals([folder], shell.env);
  const lines = dedupeRuns(
    texts.flatMap((text, scenario) => filterByScenario(text, journal).map((line) => ({ ...line, scenario }))),
    code,
  );
  if (lines.length === 0) {
    const why = journal.length === 0 ? 'is empty' : `has no run of ${SCENARIO} as it is now`;
    throw new InputError(`${folder}: no run was compared, because ${JOURNAL} ${why}\n  hint: run the study again`);
  }
  const chosen = sampleEvenly(lines, sample);
  const again = new Map<string, RunResult>();
  const missing = () =>
    chosen.flatMap(({ run, seed, set, scenario = 0 }) => (again.has(run) ? [] : { run, seed, set, scenario }));
  const done = (result: RunResult) => void again.set(result.run, result);
  const open = () => createThreadPool(texts, threadCount(), shell);
  const signal = await runMissing({ open, missing, done }, shell);
  if (signal !== null) return exitAfter(signal);
  const changed = chosen.filter((line) => !isSame(line, again.get(line.run), code));
  const different = changed.filter((line) => line.code === code);
  for (const { seed, set, scenario = 0 } of different)
    shell.out.write(
      `DIFFERENT: ${texts.length > 1 ? `${scenarioFile(scenario)}, ` : ''}seed ${seed}, ${set.join(', ')}\n`,
    );
  const found = different.length === 0 ? 'no difference' : counted(different.length, 'difference');
  const others = changed.length - different.length;
  const older = others === 0 ? '' : `, apart from ${counted(others, 'run')} of older code`;
  shell.out.write(`${chosen.length} of ${counted(lines.length, 'run')} repeated: ${found}${older}.\n`);
  return different.length === 0 ? EXIT.ok : EXIT.diverged;
}

/** Another version may count and judge the same events differently. */
function isSame(line: JournalLine, again: RunResult | undefined, code: string): boolean {
  if (line.fingerprint !== again?.fingerprint) return false;
  const numbers = ({ values, series, distributions }: RunResult) => JSON.stringify([values, series, distributions]);
  return line.code !== code || numbers(line) === numbers(again);
}

function findResultsFolder(file: string, env: Shell['env']): string {
  if (isFolder(file, env)) return file;
  return existsSync(resolveUserPath(join(dirname(file), JOURNAL), env)) ? dirname(file) : defaultFolder(file);
}

function readScenarios(folder: string, env: Shell['env']): readonly string[] {
  const texts: string[] = [];
  const nextFile = () => join(folder, scenarioFile(texts.length));
  do texts.push(readText(nextFile(), env));
  while (existsSync(resolveUserPath(nextFile(), env)));
  return texts;
}

/** Joined journals may have runs of other scenarios too. */
function filterByScenario(text: string, lines: readonly JournalLine[]): readonly JournalLine[] {
  const edits = new Map(lines.map(({ set }) => [set.join('\n'), set] as const));
  const hashes = new Map([...edits].map(([key, set]) => [key, hashOfScenario(text, set)]));
  return lines.filter(({ run, seed, set }) => {
    const hash = hashes.get(set.join('\n')) ?? null;
    return hash !== null && createTask({ hash, set }, seed).run === run;
  });
}

/** The line of this code, if there is one. */
function dedupeRuns(lines: readonly JournalLine[], code: string): readonly JournalLine[] {
  const ours = lines.filter((line) => line.code === code);
  return [...new Map([...lines, ...ours].map((line) => [line.run, line])).values()];
}

/** Up to `count` lines, evenly from all. */
function sampleEvenly(lines: readonly JournalLine[], count: number): readonly JournalLine[] {
  const step = Math.max(1, lines.length / count);
  return Array.from({ length: Math.min(count, lines.length) }, (_, index) => lines[Math.floor(index * step)]);
}
