import type { RunData } from '../../../../../player/recording/run-data.ts';
import type { RecordingOrigin } from '../../../../../sim/recording/recording.ts';

/** The run of a draft from its start. @param recording null for the scenario without changes. */
export function draftRunData(
  { engine, scenario, seed, overrides }: RecordingOrigin,
  recording: string | null,
): RunData {
  return { engine, scenario, seed, overrides, recording, event: null, fingerprint: null };
}
