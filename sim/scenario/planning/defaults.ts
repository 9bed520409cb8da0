import { MILLISECOND } from '../../base/time.ts';
import { type NetworkSettings, network } from '../language/network.ts';
import type { NetworkPlan } from '../plan.ts';

/** The plan of a network, without distances and regions: these need the rest of the scenario. */
export function baseNetworkPlan(settings: NetworkSettings): NetworkPlan {
  const { latency, loss, duplicate, requests, links } = settings;
  return {
    latency,
    distances: null,
    loss,
    bursts: settings.bursts ?? null,
    duplicate,
    bandwidth: settings.bandwidth ?? null,
    access: [settings.access].flat(),
    nat: settings.nat ?? null,
    localLatency: settings.local,
    requests: { transport: requests.transport, rtoUs: requests.rto, retries: requests.retries },
    regions: null,
    links,
    roundUs: settings.rounds ?? null,
  };
}

/** The network of a scenario without `network:`. */
export const QUIET_NETWORK = baseNetworkPlan(network.parse({}));

export const MAX_CURVE_SAMPLES = 200;

/**
 * How many samples a curve has. A sample reads every process, so large systems have fewer: 40 with
 * 10,000 nodes, and never less than 20.
 * @param nodes 0 if the system decides about their number.
 */
export function countSamples(nodes: number): number {
  return Math.max(20, Math.min(MAX_CURVE_SAMPLES, Math.round(400_000 / nodes)));
}

/** The samples of a curve are at least a millisecond apart. */
export function defaultSampleUs(durationUs: number, nodes: number): number {
  return Math.max(MILLISECOND, Math.ceil(durationUs / countSamples(nodes)));
}
