/** Reads a file that the user opens: a scenario, a recording, or an HTML file with a run. */

import type { RunData } from '../../../player/run-data.ts';
import { decodeText, decodeTextLossy } from '../../../sim/files/text.ts';
import { extractEmbeddedRun } from '../../../sim/recording/html-file.ts';
import { RECORDING_HEADER } from '../../../sim/recording/recording.ts';
import { t } from './language/t.ts';

/** @throws Error if the file is none of them. Its content is checked when the run is opened. */
export async function readRunFile(file: File, engine: string): Promise<RunData> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const isScenario = /\.ya?ml$/i.test(file.name);
  const text = isScenario ? decodeText(bytes) : decodeTextLossy(bytes);
  const inPage = extractEmbeddedRun(text) as RunData | null;
  if (inPage !== null) return inPage;
  const isRecording = text.startsWith(RECORDING_HEADER);
  if (!isRecording && !isScenario) {
    throw new Error(
      t('{file} has no run in it. Open a scenario (.yaml), a recording, or the HTML file of a run.', {
        file: file.name,
      }),
    );
  }
  const scenario = { file: file.name, text };
  return {
    engine,
    scenario,
    seed: null,
    overrides: [],
    recording: isRecording ? text : null,
    event: null,
    fingerprint: null,
  };
}
