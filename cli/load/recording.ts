import packageJson from '../../package.json' with { type: 'json' };
import type { Plan } from '../../sim/index.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { formatProblems, loadScenario, type Scenario } from '../../sim/scenario/load.ts';
import { loadRecording } from '../files/recording-file.ts';
import { InputError } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';

/** A recording that can be played. */
export interface LoadedRecording {
  readonly file: string;
  readonly recording: Recording;
  readonly plan: Plan;
  readonly scenario: Scenario;
}

/**
 * @throws InputError if it is not a recording, or if this version cannot read the scenario in it.
 */
export async function loadPlayableRecording(
  file: string,
  shell: Shell,
  recording = loadRecording(file, shell.env),
): Promise<LoadedRecording> {
  const { scenario, overrides, seed } = recording;
  const name = `${file} (the scenario in it, ${scenario.file})`;
  const options = { file: name, systems: await shell.systems(), overrides, stored: true };
  const loaded = loadScenario(scenario.text, seed === null ? options : { ...options, seed });
  if (!loaded.ok) {
    const version = recording.engine === packageJson.version ? '' : ` of version ${recording.engine}`;
    throw new InputError(
      `${file}: version ${packageJson.version} cannot read the scenario in this recording${version}:\n${formatProblems(loaded.problems, scenario.text)}`,
    );
  }
  // Only the messages above name the recording too.
  return { file, recording, plan: loaded.plan, scenario: { ...loaded.scenario, file: scenario.file } };
}
