/**
 * Corrections of the engine that change runs. A scenario with an earlier `version` keeps the old
 * behaviour, so that its recordings replay. Search for a name to find its old path.
 */
import type { Correction } from '../contract/system.ts';

export const ENGINE_CORRECTIONS = {
  faultsCompose: { since: '0.5.0', what: 'Overlapping faults compose, and each ends only its own effect.' },
} as const satisfies Record<string, Correction>;

export type EngineCorrection = keyof typeof ENGINE_CORRECTIONS;
