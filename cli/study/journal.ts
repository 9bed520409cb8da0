/**
 * The journal of a study: one line of JSON for each run. A line is self-contained: it has the code
 * hash, scenario, overrides, seed and result. So journals can be concatenated, and a line from
 * another study, or from older code, does no harm.
 */
import { readdirSync } from 'node:fs';
import { InputError, tryOrExplain } from '../../platform/process/errors.ts';
import { portableJoin } from '../../platform/process/paths.ts';
import { resolveUserPath } from '../../platform/process/user.ts';
import { explainUnreadable, FORMATS } from '../../sim/base/formats.ts';
import type { RunResult } from '../../sim/tools/study/run.ts';
import { Journal, readJournal } from '../cores/journal.ts';
import type { Shell } from '../shell/shell.ts';
import type { Shard } from './shard.ts';

export interface JournalLine extends RunResult {
  readonly format?: number;
  /** A hash of the program's code. */
  readonly code: string;
}

export function toJournalLine(result: RunResult, code: string): JournalLine {
  return { format: FORMATS['study journal'], code, ...result };
}

export const JOURNAL = 'journal.ndjson';
const JOURNALS = /^journal(-\d+-of-\d+)?\.ndjson$/;

/**
 * Each shard has its own journal: a network file system would interleave appends of several hosts.
 */
export function journalName(shard: Shard | null): string {
  return shard === null ? JOURNAL : `journal-${shard.part}-of-${shard.parts}.ndjson`;
}

/**
 * The lines of all journals in these folders, without repetitions.
 * @throws InputError if two lines disagree about one run.
 */
export function readJournals(folders: readonly string[], env: Shell['env']): readonly JournalLine[] {
  const lines = new Map<string, { readonly line: JournalLine; readonly location: string }>();
  for (const file of folders.flatMap((folder) => listJournals(folder, env))) {
    for (const [index, line] of ([...readJournal(file, env)] as JournalLine[]).entries()) {
      const location = `${file}:${index + 1}`;
      const problem = explainUnreadable('study journal', line.format);
      if (problem !== null) throw new InputError(`${location}: ${problem}`);
      const key = `${line.code} ${line.run}`;
      const known = lines.get(key);
      if (known !== undefined && known.line.fingerprint !== line.fingerprint)
        throw new InputError(`${location}: this run has another fingerprint than in ${known.location}`);
      lines.set(key, known ?? { line, location });
    }
  }
  return [...lines.values()].map(({ line }) => line);
}

function listJournals(folder: string, env: Shell['env']): readonly string[] {
  const names = tryOrExplain(folder, () => readdirSync(resolveUserPath(folder, env))).sort();
  return names.filter((name) => JOURNALS.test(name)).map((name) => portableJoin(folder, name));
}

/** Creates the folder if it is missing. @throws InputError if that is not possible. */
export function studyJournal(folder: string, env: Shell['env'], name = JOURNAL): Journal<JournalLine> {
  return new Journal(portableJoin(folder, name), env);
}
