/**
 * The journal of a hunt. Its first line, the header, says what is run; each other line is the
 * result of a seed.
 */
import { mkdirSync, statSync } from 'node:fs';
import { writeNew } from '../../loader/disk/write.mjs';
import { describeError, InputError, orNull } from '../../loader/process/errors.ts';
import { portableJoin } from '../../loader/process/paths.ts';
import { resolveUserPath } from '../../loader/process/user.ts';
import { listFolder } from '../../loader/read.ts';
import packageJson from '../../package.json' with { type: 'json' };
import type { SeedResult } from '../../sim/tools/hunt/counterexamples.ts';
import { Journal, readJournal, toJsonLine } from '../cores/journal.ts';
import type { Shell } from '../shell/shell.ts';

const FORMAT = 1;
const NAME = /^journal(-\d+)?\.ndjson$/;

/** What all runs of a journal have in common. Only a hunt with the same header can resume it. */
export type JournalHeader = Readonly<Record<string, unknown>>;

export interface OpenJournal {
  readonly journal: Journal<SeedResult>;
  /** The results that it had when it was opened. */
  readonly earlier: readonly SeedResult[];
}

/**
 * Creates a journal, and the folder if it is missing. Other journals stay.
 * @throws InputError if the folder cannot be written.
 */
export function createJournal(folder: string, header: JournalHeader, env: Shell['env']): OpenJournal {
  const path = resolveUserPath(folder, env);
  try {
    mkdirSync(path, { recursive: true });
    const name = writeNew(path, 'journal', '.ndjson', toJsonLine(completeHeader(header)));
    return { journal: new Journal(portableJoin(folder, name), env), earlier: [] };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const why = code === 'EEXIST' || code === 'ENOTDIR' ? 'it is not a folder' : describeError(error);
    throw new InputError(`${folder}: nothing can be written there: ${why}`);
  }
}

/**
 * Opens the newest journal in the folder that has this header.
 * @throws InputError if there is none, with the differences to the newest.
 */
export function resumeJournal(folder: string, header: JournalHeader, env: Shell['env']): OpenJournal {
  let reason = `${folder}: there is no journal to resume`;
  for (const [index, name] of newestFirst(resolveUserPath(folder, env)).entries()) {
    const file = portableJoin(folder, name);
    const lines = readJournal(file, env);
    const different = differences({ ...(lines.next().value as JournalHeader) }, completeHeader(header));
    if (different.length === 0) return { earlier: [...lines] as SeedResult[], journal: new Journal(file, env) };
    if (index === 0) reason = [`${file}: cannot be resumed, because it has other runs`, ...different].join('\n  ');
  }
  throw new InputError(`${reason}\n  hint: without --resume a new journal is created, and no file is replaced`);
}

function completeHeader(header: JournalHeader): JournalHeader {
  return { type: 'journal', format: FORMAT, engine: packageJson.version, ...header };
}

function newestFirst(path: string): readonly string[] {
  const age = (name: string) => -statSync(portableJoin(path, name)).mtimeMs;
  return orNull(() => listFolder(path, NAME).toSorted((a, b) => age(a) - age(b))) ?? [];
}

function differences(found: JournalHeader, wanted: JournalHeader): readonly string[] {
  return Object.entries(wanted).flatMap(([key, value]) => {
    const [before, now] = [found[key], value].map((each) => JSON.stringify(each) ?? 'nothing');
    if (before === now) return [];
    return before.length + now.length > 100 ? `${key}: it has changed` : `${key}: found ${before}, expected ${now}`;
  });
}
