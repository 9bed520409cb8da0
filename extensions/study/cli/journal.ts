/**
 * The journal of a study: one line of JSON for each run. A line is self-contained: it has the code
 * hash, version, scenario, overrides, seed and result. So journals can be concatenated, and a line
 * from another study, or from older code, does no harm.
 */
import { existsSync, readdirSync } from 'node:fs';
import { Journal, readJournal, readLines } from '../../../cli/cores/journal.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { InputError, orNull, tryOrExplain } from '../../../loader/process/errors.ts';
import { portableJoin } from '../../../loader/process/paths.ts';
import { resolveUserPath } from '../../../loader/process/user.ts';
import packageJson from '../../../package.json' with { type: 'json' };
import { explainUnreadable, FORMATS } from '../../../sim/base/formats.ts';
import { migrateStudyJournal } from '../../../sim/migrations/study-journal.ts';
import { createTask, disagree, hashOfScenario, type RunResult } from '../run.ts';
import { readCitation } from './citation.ts';
import type { Shard } from './shard.ts';

export interface JournalLine extends RunResult {
  readonly format?: number;
  /** A hash of the program's code. */
  readonly code: string;
  /** The version of Peerscope; null if it is unknown. */
  readonly version: string | null;
}

export function toJournalLine(result: RunResult, code: string): JournalLine {
  return { format: FORMATS['study journal'], code, version: packageJson.version, ...result };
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
 * @param except lines that the caller has already.
 * @param canRemake whether the caller can make runs again. A run whose lines disagree is then `unrepeatable`.
 * @throws InputError if it cannot, and two lines disagree about one run.
 */
export function readJournals(
  folders: readonly string[],
  env: Shell['env'],
  { except = [], canRemake = false }: { readonly except?: readonly JournalLine[]; readonly canRemake?: boolean } = {},
): readonly JournalLine[] {
  const skipped = new Set(except.map(identify));
  const stored = folders.flatMap((folder) => listJournals(folder, env)).flatMap((file) => readRuns(file, skipped, env));
  const citations = folders.flatMap((folder) => readCitation(folder, env) ?? []);
  const lines = new Map<string, { readonly line: JournalLine; readonly location: string }>();
  for (const { location, ...line } of migrateStudyJournal(stored, citations)) {
    const key = identify(line);
    const known = lines.get(key);
    if (known !== undefined && canRemake && disagree(known.line, line))
      lines.set(key, { line: { ...line, unrepeatable: true }, location });
    else if (known !== undefined && known.line.fingerprint !== line.fingerprint)
      throw new InputError(`${location}: this run has another fingerprint than in ${known.location}`);
    else if (known === undefined || line.unrepeatable) lines.set(key, { line, location });
  }
  return [...lines.values()].map(({ line }) => line);
}

/** The lines of one journal as they are stored, each with its location. @throws InputError if one is no run. */
function readRuns(file: string, skipped: ReadonlySet<string>, env: Shell['env']) {
  const runs: (JournalLine & { readonly location: string })[] = [];
  let number = 0;
  for (const line of readJournal(file, env) as Iterable<JournalLine>) {
    const location = `${file}:${++number}`;
    const problem = explainUnreadable('study journal', line?.format);
    if (problem !== null) throw new InputError(`${location}: ${problem}`);
    if (!isRun(line)) throw new InputError(`${location}: found another kind of line, expected a run of a study`);
    if (!skipped.has(identify(line))) runs.push({ ...line, location });
  }
  return runs;
}

const identify = ({ code, run }: JournalLine) => `${code} ${run}`;

/** Gives the lines of this code another hash, in all journals of the folder. They stay, but no longer count. */
export function retireRuns(folder: string, code: string, env: Shell['env']): void {
  const read = (file: string) => [...readJournal(file, env)] as JournalLine[];
  const journals = listJournals(folder, env).map((file) => ({ file, lines: read(file) }));
  const codes = new Set(journals.flatMap(({ lines }) => lines.map((line) => line.code)));
  // Lines that disagree would make the journals unreadable for `verify` and `merge`, so only one of them stays.
  const seen = new Set<string>();
  const retire = (line: JournalLine) => {
    if (line.code !== code) return line;
    return !seen.has(line.run) && seen.add(line.run) ? { ...line, code: `${code}-stale-${codes.size}` } : [];
  };
  for (const { file, lines } of journals) new Journal(file, env).write(lines.flatMap(retire));
}

function isRun(line: Partial<JournalLine> | null): boolean {
  return [line?.code, line?.run, line?.version ?? ''].every((field) => typeof field === 'string');
}

/** Empty if there is no such file. */
export function readFirstLine(file: string, env: Shell['env']): string {
  const [line] = existsSync(resolveUserPath(file, env)) ? readLines(file, env) : [''];
  return line;
}

/** Whether a study wrote this text. Its first line may be incomplete. */
export function isJournal(text: string): boolean {
  const starts = ['{"code":"', `{"format":${FORMATS['study journal']},"code":"`];
  const line = orNull(() => JSON.parse(text.split('\n', 1)[0]));
  return line === null ? starts.some((start) => start.startsWith(text.slice(0, start.length))) : isRun(line);
}

/** Joined journals may have runs of other scenarios too. */
export function filterByScenario(text: string, lines: readonly JournalLine[]): readonly JournalLine[] {
  const edits = new Map(lines.map(({ set }) => [set.join('\n'), set] as const));
  const hashes = new Map([...edits].map(([key, set]) => [key, hashOfScenario(text, set)]));
  return lines.filter(({ run, seed, set, measure }) => {
    const hash = hashes.get(set.join('\n')) ?? null;
    return hash !== null && createTask({ hash, set, measure }, seed).run === run;
  });
}

/** Leaves out the overrides that a study adds for its measures. They change no event. */
export function withoutMeasuring(set: readonly string[]): readonly string[] {
  return set.filter((override) => !/^(expect|measure\.metrics)=/.test(override));
}

function listJournals(folder: string, env: Shell['env']): readonly string[] {
  const names = tryOrExplain(folder, () => readdirSync(resolveUserPath(folder, env))).sort();
  return names.filter((name) => JOURNALS.test(name)).map((name) => portableJoin(folder, name));
}

/** Creates the folder if it is missing. @throws InputError if that is not possible. */
export function studyJournal(folder: string, env: Shell['env'], name = JOURNAL): Journal<JournalLine> {
  return new Journal(portableJoin(folder, name), env);
}
