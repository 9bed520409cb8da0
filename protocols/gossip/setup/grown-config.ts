/** The numbers in the configuration that follow from the number of peers, as they are after joins. */
import { memoize } from '../../../sim/protocol.ts';
import type { GossipWorld } from '../types.ts';
import { deriveFromSize, type GossipConfig } from './config.ts';

/** By the number of peers. */
const listGrown = memoize((_: GossipConfig) => new Map<number, GossipConfig>());

/** The configuration of a run that started with the peers that are listed now. */
export function currentConfig({ config, size }: Pick<GossipWorld, 'config' | 'size'>): GossipConfig {
  if (size <= config.peers) return config;
  const known = listGrown(config);
  const grown = known.get(size) ?? { ...config, ...deriveFromSize(config, size) };
  known.set(size, grown);
  return grown;
}
