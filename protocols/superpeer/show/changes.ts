/** What health checks and failover change: the indexes, the mesh, and the superpeers of a peer. */

import type { Address, ProcessView, StateChange, StateChangeContext, World } from '../../../sim/protocol.ts';
import { describeDifference } from '../../common/difference.ts';
import { describeRegistryChange } from '../../common/index-table.ts';
import { findMechanism, type Mechanisms } from '../../common/mechanisms.ts';
import { nameOf } from '../../common/world.ts';
import { liveSuperpeers } from '../judge/ground-truth.ts';
import { PROPERTIES } from '../judge/properties.ts';
import type { JudgeState } from '../judge/state.ts';
import type { PeerState, SuperpeerState } from '../state.ts';
import type { SuperpeerTypes } from '../types.ts';

const MECHANISMS: Mechanisms = {
  'health check': ['ping', 'pingPeer', 'pingPeers'],
  'keep-alive': ['keepAlive'],
  assignment: ['assign', 'seek', 'available'],
  register: ['register'],
  leave: ['unregister', 'goodbye'],
  'index copy': ['copyIndex', 'confirmCopy'],
  search: ['search', 'lookup'],
};

export function describeRecovery(world: World<SuperpeerTypes>, judged: JudgeState): string | null {
  const names = [
    'no peer goes dark',
    'every live peer registered',
    'superpeers know each other',
    'indexes accurate',
  ] as const;
  const isAccurate = names.every((name) => PROPERTIES[name].check(world, judged) === null);
  return isAccurate && liveSuperpeers(world).length > 0 ? 'the indexes are accurate again' : null;
}

export function describeChange(
  before: SuperpeerTypes['State'],
  { state }: ProcessView<SuperpeerTypes>,
  { world, trigger }: StateChangeContext<SuperpeerTypes>,
): StateChange {
  const mechanism = findMechanism(MECHANISMS, trigger);
  if (state.role === 'superpeer' && before.role === 'superpeer') {
    const listFailed = ({ others }: SuperpeerState) =>
      others.filter(({ active }) => !active).map(({ superpeer }) => nameOf(superpeer, world));
    const mesh = describeDifference(listFailed(before), listFailed(state), {
      added: (names) => `drops ${names} from the mesh`,
      removed: (names) => `adds ${names} to the mesh`,
    });
    return { does: [...mesh, ...describeRegistryChange(before, state)], mechanism };
  }
  if (state.role !== 'peer' || before.role !== 'peer') return { does: [] };
  const isHome = ({ partners }: PeerState, address: Address) =>
    partners.some(({ superpeer, lost }) => superpeer === address && !lost);
  const [old, now] = [before, state].map(({ partners }) => partners.map(({ superpeer }) => superpeer));
  const lost = old.filter((address) => isHome(before, address) && !isHome(state, address));
  const chosen = now.filter((address) => !old.includes(address));
  return {
    mechanism,
    does: [
      ...lost.map((address) => `declares ${nameOf(address, world)} failed`),
      ...chosen.map((address) => `makes ${nameOf(address, world)} its superpeer`),
    ],
  };
}
