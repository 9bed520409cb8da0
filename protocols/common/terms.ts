/**
 * The terms of `variant: comparison`. A process probes those that it depends on once in each period,
 * and gives one up after a single response that has not come within the timeout.
 */
import { counted, formatDuration, SECOND } from '../../sim/protocol.ts';

export const PERIOD_US = 5 * SECOND;
export const TIMEOUT_US = 2 * SECOND;
export const STRIKES = 1;

/** A probe must end before the next one is sent, also if the scenario writes a short period. */
export function chooseProbeTimeoutUs(...periodsUs: readonly (number | undefined)[]): number {
  return Math.min(TIMEOUT_US, ...periodsUs.map((us = PERIOD_US) => Math.ceil(us / 2)));
}

/** The same, if the scenario writes a long timeout. */
export function choosePeriodUs(timeoutUs = TIMEOUT_US): number {
  return timeoutUs < PERIOD_US ? PERIOD_US : 2 * timeoutUs;
}

/** `probes every 5s, timeout 1s–2s, 1 strike`. @param periodsUs null if they are drawn. */
export function describeProbes(
  periodsUs: readonly number[] | null,
  timeoutsUs: readonly number[],
  strikes = 1,
): string {
  const when =
    periodsUs === null ? 'at random times' : periodsUs.length === 0 ? 'off' : `every ${formatRange(periodsUs)}`;
  return `probes ${when}, timeout ${formatRange(timeoutsUs)}, ${counted(strikes, 'strike')}`;
}

function formatRange(allUs: readonly number[]): string {
  return [...new Set([Math.min(...allUs), Math.max(...allUs)])].map((us) => formatDuration(us)).join('–');
}
