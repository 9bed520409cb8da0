/**
 * Reads a file that a student submitted. HTML files and links are parsed as data: no code in them
 * runs.
 */
import { inflateRawSync } from 'node:zlib';
import { decodeTextLossy } from '../../sim/files/text.ts';
import type { SubmittedFile } from '../../sim/lesson/grade-submission.ts';
import { withDigest, withoutDigest } from '../../sim/recording/digest.ts';
import { RecordingError, readRecording } from '../../sim/recording/read.ts';
import { extractRecording, MAX_RECORDING_BYTES, readRecordingBytes } from '../files/recording-file.ts';
import { InputError, orNull } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';

/** Text files, and the shortcuts that browsers save. */
export const LINK_FILE = /\.(txt|md|url|webloc|desktop)$/i;

/** @returns null for a text file without a link. @throws InputError or RecordingError. */
export function readSubmittedFile(file: string, env: Shell['env']): SubmittedFile | null {
  const found = readRecordingBytes(file, env);
  const bytes = LINK_FILE.test(file) ? decodeLink(decodeTextLossy(found)) : (extractRecording(found, file) ?? found);
  if (bytes === null) return null;
  try {
    return { recording: readRecording(bytes, file), isEdited: false };
  } catch (error) {
    if (!(error instanceof RecordingError && error.kind === 'changed')) throw error;
    const text = withoutDigest(`${decodeTextLossy(bytes).trimEnd()}\n`);
    const recording = orNull(() => readRecording(Buffer.from(withDigest(text)), file));
    if (recording?.sheet === undefined) throw error;
    return { recording, isEdited: true };
  }
}

/**
 * Extracts the recording from a URL that `web/link.ts` made. Mail clients may have wrapped the URL.
 */
function decodeLink(text: string): Uint8Array | null {
  const [, packed] = /run\.html[^#\s]{0,200}#([\w-]+(?:\n[\w-]+)*)/.exec(text) ?? [];
  if (packed === undefined) return null;
  const bytes = Buffer.from(packed.replaceAll('\n', ''), 'base64url');
  // Limits the output: a short link can inflate to gigabytes.
  const run = orNull(() => JSON.parse(inflateRawSync(bytes, { maxOutputLength: MAX_RECORDING_BYTES }).toString()));
  if (run === null) throw new InputError('the link is not complete');
  if (typeof run.recording !== 'string') throw new InputError('the link has no recording in it');
  return Buffer.from(run.recording);
}
