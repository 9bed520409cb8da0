/** The queue of a process with a service time, for its panel. */
import type { Address, Simulation } from '../../sim/index.ts';
import { factText, textContextOf } from '../../sim/steps/text.ts';

const MAX_SHOWN = 3;

export interface QueueView {
  /** With the input that is in service. */
  readonly length: number;
  /** The oldest inputs, each with the time since its arrival. */
  readonly first: readonly { readonly text: string; readonly sinceUs: number }[];
}

/** Null unless the process is live and has a service time. */
export function describeQueue(simulation: Simulation, process: Address): QueueView | null {
  const queue = simulation.queueOf(process);
  if (queue === null) return null;
  const context = textContextOf(simulation);
  const first = [];
  for (const { input, atUs } of queue.queued()) {
    if (first.length === MAX_SHOWN) break;
    first.push({ text: factText({ what: 'input', process, input }, context), sinceUs: simulation.nowUs - atUs });
  }
  return { length: queue.length, first };
}
