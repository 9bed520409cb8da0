/** Keeps the result of a build in a file, until one of its sources changes. */

import { readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { orNull } from '../../../loader/process/errors.ts';

interface Kept {
  readonly text: string;
  /** When each source was last changed. Git can set `mtime` back, but not `ctime`. */
  readonly sources: readonly (readonly [path: string, changedMs: number])[];
}

/** The clock of a file system may be this far behind. */
const CLOCK_MARGIN_MS = 2_000;

/** @param root the folder to which the `inputs` of the build are relative. */
export async function keepBuilt(
  file: string,
  root: string,
  build: () => Promise<{ readonly text: string; readonly inputs: readonly string[] }>,
): Promise<string> {
  const changedMs = (path: string) => statSync(join(root, path), { throwIfNoEntry: false })?.ctimeMs ?? 0;
  const kept = orNull((): Kept => JSON.parse(readFileSync(file, 'utf8')));
  if (kept?.sources.every(([path, ms]) => changedMs(path) === ms)) return kept.text;
  const startedMs = Date.now();
  const { text, inputs } = await build();
  const sources = inputs.map((path) => [path, changedMs(path)] as const);
  // A source that has changed during the build may be missing from its result.
  if (sources.some(([, ms]) => ms > startedMs - CLOCK_MARGIN_MS)) return text;
  // A read-only folder keeps nothing, and no other command reads half a file.
  orNull(() => {
    writeFileSync(`${file}.${process.pid}`, JSON.stringify({ text, sources } satisfies Kept));
    renameSync(`${file}.${process.pid}`, file);
  });
  return text;
}
