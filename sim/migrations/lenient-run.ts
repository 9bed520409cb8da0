/**
 * Before 0.21.0, a plain run went on after a mistake in a user's code, such as a mutation. A recording of such
 * a run needs `strict: false` to play to its end. Every other recording stays strict.
 */
import { ProgramError } from '../contract/hosting.ts';
import { isStrict } from '../contract/strictness.ts';
import { withRecordedOutputs } from '../recording/outputs.ts';
import type { Recording } from '../recording/recording.ts';
import { Replay } from '../recording/replay.ts';
import type { Plan } from '../scenario/plan.ts';
import { isEarlier } from './releases.ts';

export const LENIENT = 'strict=false';

/** Whether strictness ends the recorded run early. */
export function needsLenience(recording: Recording, plan: Plan): boolean {
  if (!isEarlier(recording.engine, '0.21.0') || plan.strict !== undefined || !isStrict(plan)) return false;
  const play = (strict?: boolean) => {
    const replay = new Replay(recording, withRecordedOutputs({ ...plan, strict }, recording));
    replay.play();
    return replay;
  };
  try {
    const { divergence, simulation } = play();
    if (divergence === null || simulation.contractViolation === null) return false;
    const lenient = play(false).simulation;
    return lenient.contractViolation === null || lenient.events > simulation.events;
  } catch (error) {
    // `withTodaysRun` handles outputs that no longer fit.
    if (error instanceof ProgramError) return false;
    throw error;
  }
}
