/** The run in a file that may be a scenario or a recording. */
import { type MakePlayable, ofPlan, ofRecording } from '../../sim/compare/lockstep.ts';
import { isRecording, loadRecording } from '../files/recording-file.ts';
import { InputError } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';
import { limitOf, loadSource } from './load.ts';
import { planOfRecording } from './recorded.ts';

export interface RunOptions {
  readonly set?: readonly string[] | undefined;
  readonly seed?: string | undefined;
  readonly until?: string | undefined;
}

export interface FoundRun {
  /** The file and its edits, for messages. */
  readonly name: string;
  readonly seed: string;
  readonly make: MakePlayable;
  readonly limitUs: number;
}

/** @throws InputError if the file is neither, or if a recording should be edited. */
export async function runIn(file: string, options: RunOptions, shell: Shell): Promise<FoundRun> {
  const { set = [], seed, until } = options;
  const edits = [...set.map((edit) => ` --set ${edit}`), ...(seed === undefined ? [] : [` --seed ${seed}`])].join('');
  if (isRecording(file, shell.env)) {
    if (edits !== '') throw new InputError(`${file}: a recording cannot be edited;${edits} works only with scenarios`);
    const recording = loadRecording(file, shell.env);
    const { plan } = await planOfRecording(recording, file, shell);
    const limitUs = limitOf(until, plan.durationUs);
    return { name: file, seed: plan.seed, make: ofRecording(recording, plan), limitUs };
  }
  const { plan, limitUs } = await loadSource({ file, set, seed, until }, shell);
  return { name: `${file}${edits}`, seed: plan.seed, make: ofPlan(plan), limitUs };
}
