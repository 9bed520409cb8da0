/** Plays a run to its end in batches, and checks for signals between them. */

import { withRunErrors } from '../../loader/process/run-errors.ts';
import type { ProtocolTypes, Simulation } from '../../sim/index.ts';
import { type SearchListener, watchSearches } from '../../sim/linearizability/search.ts';
import type { Recorder } from '../../sim/recording/recorder.ts';
import type { RunPosition } from '../shell/progress.ts';
import { type EndSignal, type Shell, withSignalHandler } from '../shell/shell.ts';

export interface DriveOptions {
  /** Virtual time to stop at. */
  readonly limitUs: number;
  readonly onTick: (position: RunPosition) => void;
  readonly onSearch?: SearchListener | undefined;
  /** The scenario's file, for messages. */
  readonly file: string;
  /** Plays the run in place of the simulation's own `runUntil`, to record it. */
  readonly player?: Pick<Recorder, 'play'> | null;
}

/** How long a batch should take: short enough for Ctrl-C and for smooth progress. */
export const BATCH_MS = 30;
/** Events between two readings of the clock. They are few, because events can become slow at any time. */
const MAX_SLICE = 32;

/** Plays to the limit or until a signal, and returns the signal or null. Finishes each batch. */
export async function drive<P extends ProtocolTypes>(
  simulation: Simulation<P>,
  { limitUs, onTick, onSearch, file, player = null }: DriveOptions,
  shell: Shell,
): Promise<EndSignal | null> {
  const play = (count: number) => (player === null ? simulation.runUntil(limitUs, count) : player.play(limitUs, count));
  let isOver = false;
  const signal = await withSignalHandler(shell, async (goesOn) => {
    for (;;) {
      isOver = withRunErrors(simulation, file, () => watchSearches(onSearch, () => playBatch(play, shell)));
      await shell.turn();
      if (isOver || !goesOn()) return;
      onTick(simulation);
    }
  });
  return isOver ? null : signal;
}

/** Plays for about `BATCH_MS`, and returns whether the run is over. */
function playBatch(play: (count: number) => number, shell: Shell): boolean {
  const endMs = shell.nowMs() + BATCH_MS;
  for (let slice = 1; play(slice) >= slice; slice = Math.min(2 * slice, MAX_SLICE))
    if (shell.nowMs() >= endMs) return false;
  return true;
}

/** Calls each part until it returns false, one after the other. Returns the signal that stopped it, or null. */
export function playAll(parts: readonly (() => boolean)[], shell: Shell): Promise<EndSignal | null> {
  return withSignalHandler(shell, async (goesOn) => {
    for (const part of parts) while (goesOn() && part()) await shell.turn();
  });
}
