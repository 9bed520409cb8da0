import type { Address, Scene } from '../../../sim/protocol.ts';
import { addressesIn, get } from '../../common/trie.ts';
import { find } from '../by-origin.ts';
import type { JudgeState } from '../judge/state.ts';
import type { GossipWorld } from '../types.ts';

/** A peer takes another one for alive as long as it keeps its list, and for dead once it has dropped that. */
export function listBeliefs(viewer: Address, world: GossipWorld, { dropped }: JudgeState): Scene['beliefs'] {
  const { store, suspects } = world.process(viewer).state;
  return {
    alive: store.map(({ origin }) => origin),
    suspected: suspects.map(({ origin }) => origin),
    dead: addressesIn(get(dropped, viewer) ?? null).filter((origin) => find(store, origin) === undefined),
  };
}
