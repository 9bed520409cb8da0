/**
 * Warns if entries expire faster than they spread. The evidence is that live peers have no usable
 * entry of other live peers. The start of a run and faults have the same symptom, so those must lie
 * far enough back, unless an estimate confirms that the strategy is too slow for this network.
 */
import { formatAdvice, formatDuration, memoize, type RunSummary, roundUp } from '../../../sim/protocol.ts';
import { sum } from '../../common/numbers.ts';
import { liveProcesses } from '../../common/world.ts';
import { find } from '../by-origin.ts';
import { UNPUBLISHED } from '../metadata.ts';
import { isUsable } from '../queries.ts';
import { ceilLog2 } from '../setup/bounds.ts';
import type { GossipConfig } from '../setup/config.ts';
import { isConnected, measureTopology } from '../setup/topology.ts';
import type { GossipTypes, GossipWorld } from '../types.ts';
import type { JudgeState } from './state.ts';

/** The share of queries that may miss a holder. */
const MAX_MISS_RATE = 0.03;
const MAX_SAMPLED_PEERS = 200;
/** In a complete graph, a share of tanh(c) of the peers knows a version after c contacts: here 98 %. */
const MIN_CONTACTS = 2.3;

export function warnings({ world, judged, lastDisturbanceUs }: RunSummary<GossipTypes, JudgeState>): string[] {
  const { config, nowUs } = world;
  const { t1Us, publishers, filesAtStart, catalogue } = config;
  const { setting, us: limitUs } = findAgeLimit(config);
  if (t1Us === null || limitUs === Infinity || config.strategy === 'none' || !measureOverlay(config).isConnected)
    return [];
  const isPredicted = isForwardingTooSlow(config, limitUs - t1Us / 2);
  // Dead peers may split a sparse overlay.
  const isWhole = config.topology === 'full' || judged.live === config.peers;
  const isSettled = isWhole && nowUs - (lastDisturbanceUs ?? 0) >= limitUs + t1Us;
  if (!isSettled && !(isPredicted && nowUs >= 2 * t1Us)) return [];
  const missing = measureMissing(world);
  const holdersPerFile = Math.max(1, (publishers * filesAtStart) / catalogue);
  if (missing * holdersPerFile <= (isPredicted ? 0 : MAX_MISS_RATE)) return [];
  return [
    `Entries expire faster than they spread: ${Number((100 * missing).toPrecision(2))}% of the entries of live peers are missing or older than ${setting} (${formatDuration(limitUs)}). ${formatAdvice(chooseRemedy(config, t1Us, limitUs))}`,
  ];
}

function findAgeLimit({ traits, maxAgeUs, expiryUs }: GossipConfig) {
  const expiry = { setting: 'expiry', us: expiryUs ?? Infinity };
  return traits.answersBoundAge && maxAgeUs <= expiry.us ? { setting: 'maxAge', us: maxAgeUs } : expiry;
}

const measureOverlay = memoize(({ topology, peers }: GossipConfig) => {
  const { hops, neighbours } =
    topology === 'full' ? { hops: 1, neighbours: peers - 1 } : measureTopology(topology, peers);
  return { hops: topology === 'ring' ? peers >> 1 : hops, neighbours, isConnected: isConnected(topology) };
});

/** Activity 3 forwards one entry at a time, so its time grows linearly with the number of peers. */
function isForwardingTooSlow(config: GossipConfig, availableUs: number): boolean {
  const { strategy, topology, peers, publishers, t2Us, t3Us, fanout } = config;
  // The diameter is known only for the regular shapes.
  if (strategy !== 'described' || typeof topology !== 'string' || publishers < peers) return false;
  const { hops, neighbours } = measureOverlay(config);
  if (topology === 'full') return (availableUs * fanout * (1 / t2Us + 1 / t3Us)) / 2 < MIN_CONTACTS * neighbours;
  return (hops - 1) * (peers - 1) * t3Us * Math.max(1, neighbours / fanout) > availableUs;
}

/** The share of pairs of a peer and an origin without a usable entry; 0 during a partition. */
function measureMissing(world: GossipWorld): number {
  const { nowUs, config } = world;
  const up = liveProcesses(world).filter(({ status }) => status === 'up');
  if (up.some(({ address }) => !world.reachable(address, up[0].address) || !world.reachable(up[0].address, address)))
    return 0;
  const holders = takeSample(up);
  const origins = takeSample(up.filter(({ state }) => state.own.version !== UNPUBLISHED));
  const missing = sum(holders, ({ address, state }) =>
    sum(origins, (origin) => {
      const entry = find(state.store, origin.address);
      return origin.address === address || (entry !== undefined && isUsable(entry, nowUs, config)) ? 0 : 1;
    }),
  );
  return missing / Math.max(1, origins.length * (holders.length - 1));
}

function takeSample<T>(all: readonly T[]): readonly T[] {
  const step = Math.ceil(all.length / MAX_SAMPLED_PEERS);
  return all.filter((_, index) => index % step === 0);
}

/** Push-pull needs about one cycle for each hop, and log n more. The advice allows twice that. */
function chooseRemedy(config: GossipConfig, t1Us: number, limitUs: number): Record<string, string> {
  const edits: Record<string, string> = {};
  const heartbeatUs = t1Us > limitUs / 2 ? roundUp(limitUs / 4) : t1Us;
  const cycles = 2 * (measureOverlay(config).hops + ceilLog2(config.peers));
  const cycleUs = roundUp((limitUs - heartbeatUs) / cycles);
  if (config.strategy !== 'push-pull') edits['config.strategy'] = 'push-pull';
  if (heartbeatUs < t1Us) edits['config.t1'] = formatDuration(heartbeatUs);
  if (cycleUs < config.t2Us) edits['config.t2'] = formatDuration(cycleUs);
  // Otherwise too many exchanges fail, as under heavy loss.
  return Object.keys(edits).length > 0 ? edits : { 'config.t2': formatDuration(roundUp(config.t2Us / 4)) };
}
