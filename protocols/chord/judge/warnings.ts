/** Recursive lookups use datagrams and a timer, so the warnings about requests do not see them fail. */
import { counted, formatAdvice, formatDuration, formatNumber, type RunSummary } from '../../../sim/protocol.ts';
import type { ChordTypes } from '../types.ts';

const MAX_FAILED_SHARE = 0.02;

export function warnings({ world, countEnded, lastDisturbanceUs }: RunSummary<ChordTypes, unknown>): string[] {
  const { recursive, lookupRetries, lookupTimeoutUs } = world.config;
  if (!recursive || lastDisturbanceUs !== null) return [];
  const [failed, all] = [countEnded('lookup', 'failed'), countEnded('lookup')];
  if (failed <= Math.max(1, MAX_FAILED_SHARE * all)) return [];
  return [
    `${formatNumber(failed)} of ${counted(all, 'recursive lookup')} failed without a fault. An attempt fails if one datagram is lost, or if its hops outlast lookupTimeout (${formatDuration(lookupTimeoutUs)}). Raise that for long paths, and the retries for loss. ${formatAdvice({ 'config.lookupRetries': 2 * lookupRetries + 4 })}`,
  ];
}
