/**
 * Default timeouts on a slow or lossy network. A timeout that a healthy request outlasts makes live
 * peers look dead. So a variant with `fitsTimeouts` gets longer defaults where its network needs them.
 *
 * The network at the start counts, with its `links`. Faults and bandwidths are what a scenario tests
 * the timeouts against, and neither they nor `calm` may change the run before them.
 */

import { maxOf } from '../base/collections.ts';
import { MILLISECOND } from '../base/time.ts';
import { roundUp } from '../contract/advice.ts';
import { SetupError } from '../contract/setup-error.ts';
import type { Distribution } from '../random/distributions.ts';
import { meanUs } from '../random/equilibrium.ts';
import type { NetworkPlan, RequestsPlan } from './plan.ts';

/** A timeout is this much longer than the estimated time of a request's packets. */
export const TIMEOUT_MARGIN = 1.5;
/** The share of segments that may need more retransmissions than a timeout covers. */
const RISK = 0.0005;
/** The time of a request for which the defaults of the five systems are made. */
const ORDINARY_REQUEST_US = 500 * MILLISECOND;

/** A link that loses this share of its packets is cut, and no timeout would help. */
const CUT_LOSS = 0.9;

type Settings = Readonly<Record<string, number>>;

/** A setting that the scenario leaves to its default, and that must grow with the time of a request. */
export interface DefaultTimeout {
  readonly name: string;
  /** How many sequential requests it must cover. */
  readonly requests: number;
  /** Whether it waits for datagrams, which no transport sends again. */
  readonly isForDatagrams: boolean;
}

/** Whether some default may be too short for this network. */
export function isSlowNetwork(network: NetworkPlan): boolean {
  return estimateRequestUs(network, 1) > ORDINARY_REQUEST_US;
}

/**
 * If one of the defaults is too short, lengthens all of them, so that they still fit together.
 * @param check throws a SetupError for settings that contradict each other.
 * @returns the values that have changed.
 */
export function fitTimeouts(
  settings: Settings,
  timeouts: readonly DefaultTimeout[],
  network: NetworkPlan,
  check: (settings: Settings) => void,
): Settings {
  const lossless = { ...network, loss: 0, bursts: null, links: network.links.map((link) => ({ ...link, loss: 0 })) };
  const requestUs = ({ isForDatagrams }: DefaultTimeout, margin: number) =>
    estimateRequestUs(isForDatagrams ? lossless : network, margin);
  if (timeouts.every((each) => settings[each.name] >= each.requests * requestUs(each, 1))) return {};
  const fitted: Record<string, number> = {};
  // The longest comes first, because a period must stay longer than the timeout within it.
  for (const each of timeouts.toSorted((a, b) => b.requests - a.requests)) {
    const us = Math.ceil(each.requests * roundUp(requestUs(each, TIMEOUT_MARGIN)));
    if (us > settings[each.name] && isAccepted({ ...settings, ...fitted, [each.name]: us }, check))
      fitted[each.name] = us;
  }
  return fitted;
}

/** A default must not grow beyond a period that the scenario has set. */
export function isAccepted<T>(settings: T, check: (settings: T) => void): boolean {
  try {
    check(settings);
    return true;
  } catch (error) {
    if (error instanceof SetupError) return false;
    throw error;
  }
}

/** The time within which nearly all requests between the most distant hosts get their response. */
function estimateRequestUs(network: NetworkPlan, margin: number): number {
  const { latency, regions, requests, bursts, roundUs } = network;
  if (roundUs !== null) return 0;
  const links = network.links.filter(({ loss = 0 }) => loss < CUT_LOSS);
  const latencies = [...(regions?.latency.flat() ?? [latency]), ...links.flatMap((link) => link.latency ?? [])];
  const loss = maxOf([network.loss, ...links.flatMap((link) => link.loss ?? [])]);
  // Over TCP, the handshake takes two more packets.
  const packets = requests.transport === 'tcp' ? 4 : 2;
  const distanceUs = findLongestDistanceUs(network);
  const timesUs = latencies.map((each) => {
    // Even with a constant latency, the response must come before the timeout, and not with it.
    const slackUs = Math.max(3 * Math.sqrt(packets) * estimateDeviationUs(each), MILLISECOND);
    return packets * (distanceUs + meanUs(each)) + slackUs;
  });
  const meanLoss = bursts === null ? loss : 1 - ((1 - loss) * bursts.end) / (bursts.begin + bursts.end);
  // No timeout covers a latency without a finite mean.
  const longestUs = (all: readonly number[]) => maxOf([0, ...all.filter(Number.isFinite)]);
  const roundTripUs = 2 * (distanceUs + longestUs(latencies.map(meanUs)));
  return margin * longestUs(timesUs) + estimateRetransmissionsUs(meanLoss, requests, roundTripUs);
}

function findLongestDistanceUs({ distances }: NetworkPlan): number {
  if (distances === null) return 0;
  if (distances.kind === 'plane') return Math.SQRT2 * distances.sideUs;
  return distances.delaysUs.reduce((longest, us) => Math.max(longest, us), 0);
}

/** The standard deviation. For a distribution with a long tail, it is taken to be that of an exponential one. */
function estimateDeviationUs(latency: Distribution): number {
  if (latency.kind === 'constant') return 0;
  if (latency.kind === 'uniform') return (latency.highUs - latency.lowUs) / Math.sqrt(12);
  return latency.kind === 'normal' ? latency.deviationUs : meanUs(latency);
}

/** How long a request may wait for lost segments. TCP waits at least a round trip, and twice as long after each loss. */
export function estimateRetransmissionsUs(loss: number, requests: RequestsPlan, roundTripUs: number): number {
  const { transport, retries } = requests;
  if (transport !== 'tcp') return 0;
  const rtoUs = Math.max(requests.rtoUs, roundTripUs);
  let backoffUs = 0;
  for (let i = 0, risk = loss; i < retries && risk > RISK; i++, risk *= loss) backoffUs = 2 * backoffUs + rtoUs;
  return backoffUs;
}
