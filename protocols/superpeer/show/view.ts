/** The view model: superpeers with their peers, an index, and searches. */
import type { Address, ViewFocus } from '../../../sim/protocol.ts';
import { addressesIn, entriesOf, has, sizeOf } from '../../common/trie.ts';
import { allAddresses, type ProcessPicture } from '../../common/world.ts';
import { type SuperpeerWorld, servesNow } from '../judge/ground-truth.ts';
import type { JudgeState } from '../judge/state.ts';
import type { Phase } from '../state.ts';

export interface SuperpeerView {
  readonly superpeers: readonly SuperpeerPicture[];
  readonly balancer: ProcessPicture | null;
  readonly peers: readonly PeerPicture[];
  /** The index of the selected superpeer; null if none is selected. */
  readonly index: IndexPicture | null;
  /** Peers that have shut down because their superpeer was gone, and are not back. */
  readonly dark: number;
}

export interface SuperpeerPicture extends ProcessPicture {
  /** The other superpeers of its configuration. */
  readonly others: readonly { readonly superpeer: Address; readonly active: boolean }[];
  /** The peers in its index. */
  readonly peers: readonly Address[];
}

export interface PeerPicture extends ProcessPicture {
  readonly phase: Phase;
  /** Its superpeers. */
  readonly superpeers: readonly Address[];
  /** Whether it has lost its superpeer, and is not registered with another one yet. */
  readonly orphaned: boolean;
  readonly resources: readonly string[];
}

export interface IndexPicture {
  readonly entries: readonly {
    readonly resource: string;
    readonly peers: readonly { readonly address: Address; readonly name: string; readonly serves: boolean }[];
  }[];
}

/** In a part of the network, an index names only this many holders of each resource. */
const MAX_HOLDERS = 12;

/** @param only the processes of a part of the network, in ascending order. */
export function view(
  world: SuperpeerWorld,
  judgeState: JudgeState,
  focus: ViewFocus,
  only?: readonly Address[],
): SuperpeerView {
  const superpeers: SuperpeerPicture[] = [];
  const peers: PeerPicture[] = [];
  let balancer: ProcessPicture | null = null;
  const orphans = new Set(judgeState.orphans.map(({ peer }) => peer));
  for (const address of only ?? allAddresses(world)) {
    const { name, status, state } = world.process(address);
    const who = { address, name, status, selected: focus.selected === address };
    switch (state.role) {
      case 'superpeer': {
        const others = state.others.map(({ superpeer, active }) => ({ superpeer, active }));
        superpeers.push({
          ...who,
          others,
          peers:
            only && only.length < sizeOf(state.registrations)
              ? only.filter((peer) => has(state.registrations, peer))
              : addressesIn(state.registrations),
        });
        break;
      }
      case 'balancer':
        balancer = who;
        break;
      case 'peer':
        peers.push({
          ...who,
          phase: state.phase,
          superpeers: state.partners.map((partner) => partner.superpeer),
          orphaned: orphans.has(address),
          resources: state.resources,
        });
    }
  }
  return {
    superpeers,
    balancer,
    peers,
    index: selectedIndex(world, focus, only ? MAX_HOLDERS : Infinity),
    dark: judgeState.dark.count === 0 ? 0 : allAddresses(world).filter((address) => isDark(address, world)).length,
  };
}

/** Whether the peer has shut down without a superpeer, and has not come back. */
export function isDark(address: Address, world: SuperpeerWorld): boolean {
  const { status, state } = world.process(address);
  if (status !== 'gone' || state.role !== 'peer') return false;
  return state.wasRegistered && state.partners.length > 0 && state.partners.every(({ lost }) => lost);
}

function selectedIndex(world: SuperpeerWorld, focus: ViewFocus, holders: number): IndexPicture | null {
  if (focus.selected === null) return null;
  const { state } = world.process(focus.selected);
  if (state.role !== 'superpeer') return null;
  const entries = entriesOf(state.index.byKey).map(([key, held]) => ({
    resource: String(key),
    peers: held.slice(0, holders).map(({ holder }) => ({
      address: holder,
      name: world.process(holder).name,
      serves: servesNow(holder, String(key), world),
    })),
  }));
  entries.sort((a, b) => (a.resource < b.resource ? -1 : 1));
  return { entries };
}
