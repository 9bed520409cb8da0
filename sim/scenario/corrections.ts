/**
 * Corrections of the engine that change runs, each with the first version that has it. A scenario
 * with an earlier `version` keeps the old behaviour, so that its recordings replay. Search for a
 * name to find its old path.
 */
export const ENGINE_CORRECTIONS = {
  /** Overlapping faults compose, and each ends only its own effect. */
  faultsCompose: '0.5.0',
  /** A NAT decides about a packet when it arrives, not when it is sent. */
  natDecidesAtArrival: '0.5.0',
  /** A crash cancels the event that would end a slow write. */
  crashCancelsWrite: '0.5.0',
} as const;

export type EngineCorrection = keyof typeof ENGINE_CORRECTIONS;
