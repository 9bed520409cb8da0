/** Recursive lookups use datagrams and a timer, so the warnings about requests do not see them fail. */
import { counted, formatDuration, formatNumber, type RunWithFaults, type Symptom } from '../../../sim/protocol.ts';
import type { ChordTypes } from '../types.ts';

const MAX_FAILED_SHARE = 0.02;

export function warnings({
  world,
  countEnded,
  lastDisturbanceUs,
  faults,
}: RunWithFaults<ChordTypes, unknown>): Symptom[] {
  const { recursive, lookupRetries, lookupTimeoutUs, traits } = world.config;
  // Without stabilization, a ring never recovers from a fault.
  if (!recursive || countEnded('lookup', 'failed') === 0 || (!traits.stabilizes && lastDisturbanceUs !== null))
    return [];
  const lookups = faults.listUndisturbed().filter(({ operation }) => operation.kind === 'lookup');
  const failed = lookups.filter(({ judgement }) => judgement?.verdict === 'failed').length;
  if (failed <= Math.max(1, MAX_FAILED_SHARE * lookups.length)) return [];
  const evidence = `${formatNumber(failed)} of ${counted(lookups.length, 'recursive lookup')} failed without a recent fault. An attempt fails if one datagram is lost, or if its hops outlast lookupTimeout (${formatDuration(lookupTimeoutUs)}). Raise that for long paths, and the retries for loss.`;
  return [{ subject: 'lookupRetries', evidence, remedy: { 'config.lookupRetries': 2 * lookupRetries + 4 } }];
}
