/** `--shard 3/10`: one of ten parts of a study, for hosts that share nothing. */

import { invalidOption } from '../../../loader/process/errors.ts';
import type { Results } from '../results.ts';
import type { RunTask } from '../run.ts';

export interface Shard {
  readonly part: number;
  readonly parts: number;
}

/** @throws InputError unless it is like `3/10`. */
export function parseShard(text: string): Shard {
  const [, part, parts] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  if (Number(part) >= 1 && Number(part) <= Number(parts)) return { part: Number(part), parts: Number(parts) };
  throw invalidOption('--shard', text, 'a part like 1/10, 2/10, … 10/10');
}

/** The part of a study that one command has to run. */
export interface Share {
  readonly missing: () => readonly RunTask[];
  /** The number of all its runs, as far as is known. */
  readonly needed: () => number;
}

export function wholeStudy(results: Results): Share {
  const missing = () => results.missing();
  // Cells with the same settings share their runs.
  const finished = () => new Set(results.cells().flatMap(({ runs }) => runs));
  return { missing, needed: () => finished().size + missing().length };
}

/**
 * Assigns runs round-robin in the order of their hashes, so shards are equally large and cover all
 * cells. A shard does not know the others' results, so it has only each cell's minimum of runs.
 *
 * @param results without any run.
 */
export function selectShare({ part, parts }: Shard, results: Results): Share {
  const hashes = results.missing().map(({ run }) => run);
  const ours = new Set(hashes.sort().filter((_, index) => index % parts === part - 1));
  return { missing: () => results.missing().filter(({ run }) => ours.has(run)), needed: () => ours.size };
}
