import type { Address, Scene } from '../../../sim/protocol.ts';
import { addressesIn } from '../../common/trie.ts';
import type { SupernodeWorld } from '../judge/ground-truth.ts';
import { homeOf } from '../node-registration.ts';

/** Nobody keeps a list of the dead: a supernode forgets a node, and a node turns to the next supernode. */
export function listBeliefs(viewer: Address, world: SupernodeWorld): Scene['beliefs'] {
  const { state } = world.process(viewer);
  if (state.role === 'node') return { alive: state.registered ? [homeOf(state)] : [] };
  const suspected = [...state.missed, ...state.suspects, ...addressesIn(state.strikes)];
  return { alive: addressesIn(state.registrations), suspected };
}
