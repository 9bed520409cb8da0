import type { Address, Scene } from '../../../sim/protocol.ts';
import { addressesIn } from '../../common/trie.ts';
import type { SuperpeerWorld } from '../judge/ground-truth.ts';

/** A peer watches its superpeers. The balancer watches all superpeers, and a superpeer also its peers. */
export function listBeliefs(viewer: Address, world: SuperpeerWorld): Scene['beliefs'] {
  const { state } = world.process(viewer);
  const list = (some: readonly { readonly superpeer: Address }[]) => some.map(({ superpeer }) => superpeer);
  if (state.role === 'peer') {
    const { partners } = state;
    return {
      alive: state.phase === 'home' ? list(partners) : [],
      suspected: list(partners.filter(({ misses }) => misses > 0)),
      dead: list(partners.filter(({ lost, gone }) => lost || gone)),
    };
  }
  const [alive, dead] = [true, false].map((isActive) => list(state.others.filter(({ active }) => active === isActive)));
  if (state.role === 'balancer') return { alive, dead };
  return { alive: [...alive, ...addressesIn(state.registrations)], suspected: addressesIn(state.strikes), dead };
}
