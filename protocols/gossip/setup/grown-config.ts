/** The numbers in the configuration that follow from the number of peers, as they are after joins and departures. */
import { memoize } from '../../../sim/protocol.ts';
import type { GossipWorld } from '../types.ts';
import { deriveFromSize, type GossipConfig } from './config.ts';

/** The bound on anti-entropy has enough margin for this many listed peers per live one. */
const LISTED_PER_LIVE = 3;
const ANTI_ENTROPY: readonly GossipConfig['strategy'][] = ['push', 'pull', 'push-pull'];

/** By the number of peers. */
const listGrown = memoize((_: GossipConfig) => new Map<number, GossipConfig>());

/** The configuration of a run that started with the peers that are listed now, and of which as many are live. */
export function currentConfig(world: Pick<GossipWorld, 'config' | 'size' | 'listLive'>): GossipConfig {
  const config = grow(world.config, world.size);
  if (config.topology !== 'full' || !ANTI_ENTROPY.includes(config.strategy)) return config;
  // A cycle with a dead partner spreads nothing, and the list keeps all peers that have ever left.
  const live = world.listLive?.().length ?? world.size;
  const slowdown = live < 2 ? 1 : Math.ceil(config.peers / (LISTED_PER_LIVE * live));
  return slowdown === 1 ? config : { ...config, spreadBoundUs: slowdown * config.spreadBoundUs };
}

function grow(config: GossipConfig, size: number): GossipConfig {
  if (size <= config.peers) return config;
  const known = listGrown(config);
  const grown = known.get(size) ?? { ...config, ...deriveFromSize(config, size) };
  known.set(size, grown);
  return grown;
}
