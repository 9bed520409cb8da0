import { type RunSummary, SECOND } from '../../../sim/protocol.ts';
import type { GossipTypes } from '../types.ts';

/** For a time in rounds. A study that varies the period would otherwise suggest that slow rounds spread faster. */
function inRounds(name: string, readPeriodUs: (config: GossipTypes['Config']) => number | null) {
  const read = ({ world }: RunSummary<GossipTypes, unknown>) => (readPeriodUs(world.config) ?? 0) / SECOND;
  const advice = 'Fewer rounds may then take longer, so compare times, and not rounds.';
  return { unit: 'rounds', dependsOn: [{ name, setBy: [], advice, read }] };
}

export const IN_ROUNDS = inRounds('seconds per round', ({ t2Us }) => t2Us);
export const IN_PUSH_SUM_ROUNDS = inRounds('seconds per round of push-sum', ({ pushSum }) => pushSum.everyUs);
