import { ProgramError } from '../../sim/contract/hosting.ts';
import { SetupError, type Simulation, SimulationError } from '../../sim/index.ts';
import { InputError, InternalError, toInputError } from './errors.ts';

/** Converts errors of a run to an InputError, or to an InternalError with the run's position. */
export function withRunErrors<T>(
  run: Pick<Simulation, 'nowUs' | 'events' | 'plan'> | { seed: string },
  file: string,
  act: () => T,
): T {
  try {
    return act();
  } catch (error) {
    if (error instanceof SetupError) throw toInputError(error, file);
    if (error instanceof ProgramError) throw new InputError(error.message, { cause: error });
    const message = error instanceof Error ? error.message : String(error);
    if (error instanceof SimulationError) throw new InternalError(message, { cause: error });
    const location =
      'plan' in run ? `event ${run.events}, at ${run.nowUs} us, seed ${run.plan.seed}` : `seed ${run.seed}`;
    throw new InternalError(`${message} (${location})`, { cause: error });
  }
}
