/** The deadline of a search is a timer, so the warnings about requests do not see it pass. */
import { counted, formatAdvice, formatDuration, formatNumber, type RunSummary } from '../../../sim/protocol.ts';
import type { SuperpeerTypes } from '../types.ts';

const MAX_INCOMPLETE_SHARE = 0.02;

export function warnings({ world, countEnded, lastDisturbanceUs }: RunSummary<SuperpeerTypes, unknown>): string[] {
  const { config } = world;
  if (!config.traits.keepsDeadline || config.parallel || lastDisturbanceUs !== null) return [];
  const count = (verdict?: string) => countEnded('search', verdict) + countEnded('download', verdict);
  const incomplete = count('incomplete');
  if (incomplete <= Math.max(1, MAX_INCOMPLETE_SHARE * count())) return [];
  return [
    `${formatNumber(incomplete)} of ${counted(count(), 'search', 'searches')} were incomplete without a fault. Their sequential lookups must all fit into searchDeadline (${formatDuration(config.searchDeadlineUs)}). ${formatAdvice({ 'config.forward': 'parallel' })}`,
  ];
}
