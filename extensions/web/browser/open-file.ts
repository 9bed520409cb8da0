/** Reads a file that the user opens: a scenario, a recording, or an HTML file with a run. */

import type { RunData } from '../../../player/recording/run-data.ts';
import { decodeText, decodeTextLossy } from '../../../sim/files/text.ts';
import { extractEmbeddedRun } from '../../../sim/recording/html-file.ts';
import { RECORDING_HEADER } from '../../../sim/recording/recording.ts';
import { t } from './language/t.ts';

/** A draft may begin with comments. */
const isRecording = (text: string) => new RegExp(`^${RECORDING_HEADER}`, 'm').test(text);

/** Whether the file is a recording, a draft, or an HTML file with a run. */
export async function hasRun(file: File): Promise<boolean> {
  const text = decodeTextLossy(new Uint8Array(await file.arrayBuffer()));
  return isRecording(text) || extractEmbeddedRun(text) !== null;
}

/** @throws Error if the file is none of them. Its content is checked when the run is opened. */
export async function readRunFile(file: File, engine: string): Promise<RunData> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const isScenario = /\.ya?ml$/i.test(file.name);
  const text = isScenario ? decodeText(bytes) : decodeTextLossy(bytes);
  const inPage = extractEmbeddedRun(text) as RunData | null;
  if (inPage !== null) return inPage;
  if (!isRecording(text) && !isScenario) {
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
    recording: isRecording(text) ? text : null,
    event: null,
    fingerprint: null,
  };
}
