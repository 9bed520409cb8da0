/** What grading needs from the program that runs it, such as the command line or a web worker. */
import type { Recording } from '../recording/recording.ts';
import type { Scenario } from '../scenario/load.ts';
import type { Plan } from '../scenario/plan.ts';

export interface GradingHost {
  /** Loads the scenario of a recording. Rejects if it is invalid. */
  load(recording: Recording): Promise<LoadedRun>;
  /** Called between two slices of a run, so that the host stays responsive. */
  turn(): Promise<void>;
}

export interface LoadedRun {
  readonly recording: Recording;
  readonly plan: Plan;
  readonly scenario: Scenario;
}

/** A slice has a few thousand events. An endless run in one submission must not block the others. */
const MAX_SLICES = 5_000;

/** Runs a computation slice by slice, and returns its result. @throws RangeError if it is too long. */
export async function runInSlices<T>(slices: Iterator<unknown, T>, host: Pick<GradingHost, 'turn'>): Promise<T> {
  for (let count = 0; count < MAX_SLICES; count++) {
    const slice = slices.next();
    if (slice.done) return slice.value;
    await host.turn();
  }
  throw new RangeError('its run is too long to be marked');
}
