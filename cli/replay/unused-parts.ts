/** Most commands read only the main branch of a recording, and must say so. */
import { escapeLine } from '../../sim/base/escape.ts';
import { describeUnusedParts } from '../../sim/recording/lecture.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import type { Shell } from '../shell/shell.ts';

/** @param recording undefined if the file is a scenario. */
export function warnOfUnusedParts(file: string, recording: Recording | undefined, reader: string, shell: Shell): void {
  const text = recording && describeUnusedParts(recording, reader);
  if (text) shell.err.write(`${escapeLine(`${file}: ${text}`)}\n`);
}
