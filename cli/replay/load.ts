/** Loads what `replay` and `page` play. */
import { readRecordingBytes } from '../../platform/load/read-recording.ts';
import { type LoadedRecording, loadPlayableRecording } from '../../platform/load/recording.ts';
import { looksLikeDraft } from '../../sim/recording/read.ts';
import type { Shell } from '../shell/shell.ts';

/** A draft is completed in memory, so its file stays as its author wrote it. */
export async function loadRecordingOrDraft(file: string, shell: Shell): Promise<LoadedRecording> {
  if (!looksLikeDraft(readRecordingBytes(file, shell.env))) return loadPlayableRecording(file, shell);
  const { recordAsWritten } = await import('./rewrite.ts');
  return recordAsWritten(file, shell);
}
