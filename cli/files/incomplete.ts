/** Output files that could not be written completely, or not under their name. The command goes on, and says so. */

import { escapeLine } from '../../sim/base/escape.ts';
import { formatNumber } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/base/time.ts';
import { printLines, type Shell } from '../shell/shell.ts';

export interface IncompleteFile {
  /** The file with the part that was written; the wanted name if nothing was. */
  readonly file: string;
  readonly why: string;
  /**
   * The valid part: up to an event of the run, or seconds of a cast. `end` if the file lacks only its
   * name, and null if nothing was written.
   */
  readonly reached: { readonly event: number; readonly us: number } | { readonly seconds: number } | 'end' | null;
  /** The old file, which was not replaced; null if there was none. */
  readonly toReplace: string | null;
}

/** One sentence on each line, because paths are long. */
export function incompleteLines({ file, why, reached, toReplace }: IncompleteFile): readonly string[] {
  if (reached === 'end') return [`${toReplace} was not replaced: ${why}.`, `The output is in ${file}.`];
  if (reached === null) return [`${file} was not ${toReplace === null ? 'written' : 'replaced'}: ${why}.`];
  const validPart =
    'seconds' in reached
      ? `for its first ${formatNumber(reached.seconds)} s`
      : `up to event ${formatNumber(reached.event)}, at ${formatDuration(reached.us)}`;
  const kept = toReplace === null ? [] : [`${toReplace} was not changed.`];
  return [`${file} is incomplete: ${why}.`, `It is valid ${validPart}.`, ...kept];
}

/** For a command whose report has no place for them. */
export function warnOfIncomplete(incomplete: IncompleteFile | null, { err }: Pick<Shell, 'err'>): void {
  if (incomplete !== null) printLines({ out: err }, incompleteLines(incomplete).map(escapeLine));
}
