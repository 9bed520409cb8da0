/** Recordings of runs with a few dozen events, made from drafts. */
import packageJson from '../../../package.json' with { type: 'json' };
import { readRecording } from '../../../sim/recording/read.ts';
import { recordAgain } from '../../../sim/recording/recorder.ts';
import type { Recording, Submission } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { systems as greeters } from '../systems/greeters.ts';

export const toBytes = (content: string | Uint8Array) =>
  typeof content === 'string' ? new TextEncoder().encode(content) : content;

/** Plays a draft, as `replay --rewrite` does. */
export function recordDraft(text: string, systems = greeters): Recording {
  const draft = readRecording(toBytes(text), 'draft', { draft: true });
  const { scenario, overrides, seed } = draft;
  const loaded = loadScenario(scenario.text, { file: 'draft', systems, overrides, ...(seed === null ? {} : { seed }) });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return recordAgain(draft, loaded.plan, packageJson.version, 0);
}

/** @param more lines such as `seed: '5'`. */
export const plainDraft = (scenario: string, more = '', moments = '[]') =>
  `peerscope-recording: 1\nfile: patience.yaml\n${more}\nmoments: ${moments}\nscenario: ${JSON.stringify(scenario)}\n`;

export const withScenario = (of: Recording, text: string): Recording => ({ ...of, scenario: { ...of.scenario, text } });

export const submissionText = (of: Recording, name: string, more: Partial<Submission> = {}) =>
  recordingText({ ...of, sheet: { name, notes: '', ...more } });
