/** Which peers keep the replicas of a key. */
import type { Address } from '../../../sim/protocol.ts';
import { isKnown, isOther, type Peer } from '../state.ts';

/**
 * The `replicas` − 1 peers that keep copies of an owner's keys: its next successors. Peers on one
 * host fail together, so a host gets a second replica only if the list has too few hosts.
 */
export function replicaHolders(owner: Peer, successors: readonly Peer[], replicas: number): readonly Peer[] {
  const hosts = [owner.host];
  const preferred: Peer[] = [];
  const spare: Peer[] = [];
  for (const peer of successors) {
    if (preferred.length === replicas - 1) return preferred;
    if (!isOther(owner, peer)) continue;
    if (peer.host !== undefined && hosts.includes(peer.host)) spare.push(peer);
    else preferred.push(peer);
    hosts.push(peer.host);
  }
  return [...preferred, ...spare].slice(0, replicas - 1);
}

/** The successors that may continue a chain of replicas. The chain ends before its first holder. */
export function chainSuccessors(me: Peer, successors: readonly Peer[], first: Address): readonly Peer[] {
  const known = successors.filter(isKnown);
  const end = known.findIndex((peer) => !isOther(me, peer) || peer.address === first);
  return end < 0 ? known : known.slice(0, end);
}

/** Whether `replicaHolders` may skip one of these peers. */
export function shareHost(peers: readonly Peer[]): boolean {
  return peers.some(
    ({ host, address }) => host !== undefined && peers.some((peer) => peer.host === host && peer.address !== address),
  );
}
