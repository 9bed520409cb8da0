/**
 * Upper bounds for the time until all peers know an update, as pure formulas. For one origin a
 * bound fails with a probability of at most 10⁻⁶, by the union bound over pairs of peers.
 * A logarithm may differ between machines, so it is rounded up to that of the next power of two.
 */

/** −ln of the probability, 10⁻⁶, with which a bound may fail. */
const LN_ONE_BY_RISK = 13.8156;
const LN_2 = 0.6932;

/** Least k with 2^k ≥ n. */
export function ceilLog2(n: number): number {
  return n <= 1 ? 0 : 32 - Math.clz32(n - 1);
}

/** An upper bound of ln n. */
export function lnAtMost(n: number): number {
  return ceilLog2(n) * LN_2;
}

export interface SpreadSetting {
  readonly peers: number;
  /** Period of activity 2, or of a cycle, in microseconds. */
  readonly t2Us: number;
  /** Period of activity 3, in microseconds. */
  readonly t3Us: number;
  /** Peers that each message is sent to. */
  readonly fanout: number;
  /** Probability that one datagram is lost, below 1. */
  readonly loss: number;
}

/**
 * Time in microseconds until activities 2 and 3 have brought a version to all n peers, with loss p.
 *
 * The origin reaches each of the n − 1 others at rate (1 − p)/(t2 (n − 1)). Half of them know the
 * version after about t2 (n − 1) ln 2/(1 − p). From then on forwarding adds at least half of (1 −
 * p)/(t3 (n − 1)), since a holder picks this origin among n − 1, and its receiver among n − 1. A
 * given peer is still susceptible after that time with probability e^(−rate × time), and there are
 * n² pairs.
 */
export function spreadByForwardingUs({ peers, t2Us, t3Us, fanout, loss }: SpreadSetting): number {
  const halfUs = t2Us * LN_2;
  const perUs = 1 / t2Us + 1 / (2 * t3Us);
  const restUs = (2 * lnAtMost(peers) + LN_ONE_BY_RISK) / perUs;
  return Math.ceil(((peers - 1) * (halfUs + restUs)) / ((1 - loss) * fanout));
}

/**
 * Time in microseconds until exchanges with random partners have brought a version to all n peers.
 * An exchange takes `datagrams` datagrams, which must all arrive; it succeeds with probability q.
 * Without loss it takes log2 n cycles until half of the peers know, and ln n more until all do
 * (Pittel 1987). Loss makes this at most 1/q times as long. A safe start and a safe end take
 * ln(n/risk)/q more cycles each. If an exchange works in both `directions`, they take half of that:
 * the only peer that knows, or the last that does not, also meets those who choose it.
 */
export function spreadByCyclesUs({ peers, t2Us, loss }: SpreadSetting, datagrams: number, directions = 1): number {
  const startAndEnd = (2 * (lnAtMost(peers) + LN_ONE_BY_RISK)) / directions;
  const cycles = ceilLog2(peers) + lnAtMost(peers) + startAndEnd;
  return Math.ceil((t2Us * cycles) / allArrive(datagrams, loss));
}

/**
 * Time in microseconds until an update has passed `hops` peers one after the other. In each cycle a
 * peer contacts one of its neighbours, so the update is passed on with probability q,
 * 1/`neighbours` without loss. It takes m/q cycles to expect m successes, and fewer than m/2 happen
 * with probability e^(−m/8) at most (Chernoff). There are n² pairs.
 */
export function spreadByHopsUs(
  { peers, loss }: SpreadSetting,
  { hops, neighbours }: { readonly hops: number; readonly neighbours: number },
  cycleUs: number,
  datagrams: number,
): number {
  const successes = 2 * hops + 8 * (2 * lnAtMost(peers) + LN_ONE_BY_RISK);
  return Math.ceil((cycleUs * successes * neighbours) / allArrive(datagrams, loss));
}

/** The probability that none of these datagrams is lost. */
function allArrive(datagrams: number, loss: number): number {
  let probability = 1;
  for (let i = 0; i < datagrams; i++) probability *= 1 - loss;
  return probability;
}
