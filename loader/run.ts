/** The run in a file that may be a scenario or a recording. */

import { shellQuote } from '../sim/base/escape.ts';
import type { Recording } from '../sim/recording/recording.ts';
import { Replay } from '../sim/recording/replay.ts';
import { type MakePlayable, playableFromPlan, playableFromRecording } from '../sim/tools/compare/lockstep.ts';
import { planWithInjections } from '../sim/tools/why/question.ts';
import { nextCommand } from './code.ts';
import type { LoadContext } from './context.ts';
import { type Edits, loadSource, parseUntil } from './load.ts';
import { InputError } from './process/errors.ts';
import { isRecording } from './read-recording.ts';
import { loadPlayableRecording } from './recording.ts';

export interface LoadedRun {
  /** The file and its edits, for messages. */
  readonly name: string;
  readonly seed: string;
  readonly make: MakePlayable;
  readonly limitUs: number;
  /** Missing for a scenario. */
  readonly recording?: Recording;
}

/** @throws InputError if the file is neither, or if a recording should be edited. */
export async function loadRun(file: string, options: Edits, context: LoadContext): Promise<LoadedRun> {
  if (isRecording(file, context.env)) {
    const { recording, plan } = await loadUnedited(file, options, context);
    const limitUs = parseUntil(options.until, plan.durationUs);
    return { name: file, seed: plan.seed, make: playableFromRecording(recording, plan), limitUs, recording };
  }
  const { plan, limitUs } = await loadSource(file, options, context);
  return { name: `${file}${formatEdits(options)}`, seed: plan.seed, make: playableFromPlan(plan), limitUs };
}

/**
 * The plan that gives the run of a recording, with the faults that were injected by hand, and its scenario.
 * @throws InputError if this version plays another run.
 */
export async function loadRecordedPlan(file: string, options: Edits, context: LoadContext) {
  const { recording, plan } = await loadUnedited(file, options, context);
  const replay = new Replay(recording, plan);
  replay.play();
  const { scenario, overrides } = recording;
  if (replay.divergence === null)
    return { plan: planWithInjections(replay.simulation), text: scenario.text, overrides, recording };
  const hint = `${nextCommand(context, 'replay', file, '--no-tui')} shows where`;
  throw new InputError(`${file}: its replay differs from the recorded run\n  hint: ${hint}`);
}

function loadUnedited(file: string, options: Edits, context: LoadContext) {
  const edits = formatEdits(options);
  if (edits === '') return loadPlayableRecording(file, context);
  const hint = 'replay takes these options, and its --record saves the changed run';
  throw new InputError(`${file}: a recording cannot be edited;${edits} works only with scenarios\n  hint: ${hint}`);
}

function formatEdits({ set = [], seed }: Edits): string {
  return [...set.map((edit) => ` --set ${shellQuote(edit)}`), ...(seed === undefined ? [] : [` --seed ${seed}`])].join(
    '',
  );
}
