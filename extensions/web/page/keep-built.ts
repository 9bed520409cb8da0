/** Keeps the result of a build in a file, until one of its sources changes. */

import { readFileSync } from 'node:fs';
import { isFresh, type Stamps, stampSources, storeInCache } from '../../../loader/disk/cache.mjs';
import { orNull } from '../../../loader/process/errors.ts';

interface Kept {
  readonly text: string;
  readonly sources: Stamps;
}

/** The clock of a file system may be this far behind. */
const CLOCK_MARGIN_MS = 2_000;

/** @param root the folder to which the `inputs` of the build are relative. */
export async function keepBuilt(
  file: string,
  root: string,
  build: () => Promise<{ readonly text: string; readonly inputs: readonly string[] }>,
): Promise<string> {
  const kept = orNull((): Kept => JSON.parse(readFileSync(file, 'utf8')));
  if (kept !== null && isFresh(root, kept.sources)) return kept.text;
  const startedMs = Date.now();
  const { text, inputs } = await build();
  const sources = stampSources(root, inputs, startedMs - CLOCK_MARGIN_MS);
  if (sources !== null) storeInCache(file, JSON.stringify({ text, sources } satisfies Kept));
  return text;
}
