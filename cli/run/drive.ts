/** Plays a run to its end in batches, and checks for signals between them. */

import { InputError, InternalError, toInputError } from '../../platform/process/errors.ts';
import { ProgramError } from '../../sim/contract/hosting.ts';
import { type ProtocolTypes, SetupError, type Simulation, SimulationError } from '../../sim/index.ts';
import type { Recorder } from '../../sim/recording/recorder.ts';
import type { RunPosition } from '../shell/progress.ts';
import { type EndSignal, type Shell, withSignalHandler } from '../shell/shell.ts';

export interface DriveOptions {
  /** Virtual time to stop at. */
  readonly limitUs: number;
  readonly onTick: (position: RunPosition) => void;
  /** The scenario's file, for messages. */
  readonly file: string;
  /** Plays the run in place of the simulation's own `runUntil`, to record it. */
  readonly player?: Pick<Recorder, 'play'> | null;
}

/** How long a batch should take: short enough for Ctrl-C and for smooth progress. */
const BATCH_MS = 30;
const MAX_BATCH = 1_000_000;

/** Plays to the limit or until a signal, and returns the signal or null. Finishes each batch. */
export async function drive<P extends ProtocolTypes>(
  simulation: Simulation<P>,
  { limitUs, onTick, file, player = null }: DriveOptions,
  shell: Shell,
): Promise<EndSignal | null> {
  const play = (batch: number) => (player === null ? simulation.runUntil(limitUs, batch) : player.play(limitUs, batch));
  let isOver = false;
  const signal = await withSignalHandler(shell, async (goesOn) => {
    for (let batch = 1_000; ; ) {
      const startedMs = shell.nowMs();
      isOver = withRunErrors(simulation, file, () => play(batch)) < batch;
      await shell.turn();
      if (isOver || !goesOn()) return;
      onTick(simulation);
      const tookMs = shell.nowMs() - startedMs;
      batch = Math.min(MAX_BATCH, Math.max(1, Math.round(batch * Math.min(4, BATCH_MS / Math.max(tookMs, 1)))));
    }
  });
  return isOver ? null : signal;
}

/** Calls each part until it returns false, one after the other. Returns the signal that stopped it, or null. */
export function playAll(parts: readonly (() => boolean)[], shell: Shell): Promise<EndSignal | null> {
  return withSignalHandler(shell, async (goesOn) => {
    for (const part of parts) while (goesOn() && part()) await shell.turn();
  });
}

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
