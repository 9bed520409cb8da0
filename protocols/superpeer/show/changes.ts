/** What health checks and failover change: the indexes, the mesh, and the superpeers of a peer. */
import type { Address, ProcessView, StateChange, StateChangeContext } from '../../../sim/protocol.ts';
import { describeDifference } from '../../common/difference.ts';
import { describeRegistryChange } from '../../common/index-table.ts';
import { nameOf } from '../../common/world.ts';
import type { PeerState, SuperpeerState } from '../state.ts';
import type { SuperpeerTypes } from '../types.ts';

export function describeChange(
  before: SuperpeerTypes['State'],
  { state }: ProcessView<SuperpeerTypes>,
  { world }: StateChangeContext<SuperpeerTypes>,
): StateChange {
  if (state.role === 'superpeer' && before.role === 'superpeer') {
    const listFailed = ({ others }: SuperpeerState) =>
      others.filter(({ active }) => !active).map(({ superpeer }) => nameOf(superpeer, world));
    const mesh = describeDifference(listFailed(before), listFailed(state), {
      added: (names) => `drops ${names} from the mesh`,
      removed: (names) => `adds ${names} to the mesh`,
    });
    return { does: [...mesh, ...describeRegistryChange(before, state)] };
  }
  if (state.role !== 'peer' || before.role !== 'peer') return { does: [] };
  const isHome = ({ partners }: PeerState, address: Address) =>
    partners.some(({ superpeer, lost }) => superpeer === address && !lost);
  const [old, now] = [before, state].map(({ partners }) => partners.map(({ superpeer }) => superpeer));
  const lost = old.filter((address) => isHome(before, address) && !isHome(state, address));
  const chosen = now.filter((address) => !old.includes(address));
  return {
    does: [
      ...lost.map((address) => `declares ${nameOf(address, world)} failed`),
      ...chosen.map((address) => `makes ${nameOf(address, world)} its superpeer`),
    ],
  };
}
