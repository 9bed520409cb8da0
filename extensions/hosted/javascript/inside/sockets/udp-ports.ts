/** The UDP ports and multicast groups of a node: which sockets get an arriving datagram. */
import type { UdpPacket } from '../../../../../sim/contract/sockets.ts';
import { isBroadcast, isMulticast } from '../../../module/ip.ts';
import { accepts, getOwnIp, onSocketInput, type SocketAddress, writeOutput } from './network.ts';

export interface Binding extends SocketAddress {
  /** Whether other sockets with `reuseAddr` may bind the same port. */
  readonly isShared: boolean;
  /** Whether this node gets the multicasts that the socket sends. */
  loopsBack: boolean;
  receive(packet: UdpPacket): void;
}

/** Oldest first. */
export const bindings = new Set<Binding>();
/** How many sockets have joined each multicast group. */
const members = new Map<string, number>();

export function countMember(group: string, change: 1 | -1): void {
  const before = members.get(group) ?? 0;
  members.set(group, before + change);
  if (before === 0) writeOutput({ kind: 'joinGroup', group });
  else if (before + change === 0) writeOutput({ kind: 'leaveGroup', group });
}

onSocketInput((input) => {
  if (input.kind !== 'packet' || input.packet.kind !== 'udp') return;
  const { from, fromPort, to, toPort } = input.packet.$route;
  const all = [...bindings];
  if (isMulticast(to) && from === getOwnIp() && all.some((each) => each.port === fromPort && !each.loopsBack)) return;
  const matching = all.filter((binding) => accepts(binding, to, toPort));
  // Of the sockets that share a port, the newest gets a unicast datagram.
  for (const binding of isMulticast(to) || isBroadcast(to) ? matching : matching.slice(-1))
    if (bindings.has(binding)) binding.receive(input.packet);
});
