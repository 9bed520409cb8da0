/** The parts of a lesson that one HTML file holds. */
import { readRecording } from '../../sim/recording/read.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import type { RunData } from '../recording/run-data.ts';

export interface EmbeddedPart {
  /** As `next` has it. */
  readonly name: string;
  readonly recording: Recording;
}

/**
 * All parts, in order, also the one that the file opens with. None for a lesson in one part.
 * @param run null for any other file. @throws RecordingError
 */
export function readEmbeddedParts(run: RunData | null, file: string): readonly EmbeddedPart[] {
  const { parts = [], recording: opened } = run ?? {};
  if (!parts.some(({ recording }) => recording === opened)) return [];
  return parts.map(({ name, recording }) => ({
    name,
    recording: readRecording(new TextEncoder().encode(recording), file),
  }));
}
