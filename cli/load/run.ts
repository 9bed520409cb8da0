/** The run in a file that may be a scenario or a recording. */
import { type MakePlayable, playableFromPlan, playableFromRecording } from '../../sim/compare/lockstep.ts';
import { isRecording } from '../files/recording-file.ts';
import { InputError } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';
import { type Edits, loadSource, parseUntil } from './load.ts';
import { loadPlayableRecording } from './recording.ts';

export interface LoadedRun {
  /** The file and its edits, for messages. */
  readonly name: string;
  readonly seed: string;
  readonly make: MakePlayable;
  readonly limitUs: number;
}

/** @throws InputError if the file is neither, or if a recording should be edited. */
export async function loadRun(file: string, options: Edits, shell: Shell): Promise<LoadedRun> {
  const { set = [], seed, until } = options;
  const edits = [...set.map((edit) => ` --set ${edit}`), ...(seed === undefined ? [] : [` --seed ${seed}`])].join('');
  if (isRecording(file, shell.env)) {
    if (edits !== '') throw new InputError(`${file}: a recording cannot be edited;${edits} works only with scenarios`);
    const { recording, plan } = await loadPlayableRecording(file, shell);
    const limitUs = parseUntil(until, plan.durationUs);
    return { name: file, seed: plan.seed, make: playableFromRecording(recording, plan), limitUs };
  }
  const { plan, limitUs } = await loadSource(file, options, shell);
  return { name: `${file}${edits}`, seed: plan.seed, make: playableFromPlan(plan), limitUs };
}
