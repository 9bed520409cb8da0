/** Why correct code cannot make a property true: the settings turn its repair off, or the ring is too small. */
import { liveProcesses } from '../../common/world.ts';
import type { ChordWorld } from '../types.ts';

export function whyPointersStay({ config, nowUs }: ChordWorld): string | null {
  if (config.maintenanceUntilUs < nowUs) return 'config.maintenance is off at the end';
  return config.traits.stabilizes && config.stabilize === null ? 'config.stabilize is off' : null;
}

export function whyFingersStay(world: ChordWorld): string | null {
  const { traits, fixFingers, refreshesWholeList } = world.config;
  const isOff = traits.stabilizes && fixFingers === null && refreshesWholeList;
  return isOff ? 'config.fixFingers is off' : whyPointersStay(world);
}

export function whyKeysStay(world: ChordWorld): string | null {
  const { traits, repair } = world.config;
  return traits.replicates && repair === null ? 'config.repair is off' : whyPointersStay(world);
}

export function whyTooSmall(world: ChordWorld): string | null {
  return liveProcesses(world).length > world.config.successors ? null : 'too few peers are left for config.successors';
}
