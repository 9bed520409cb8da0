/**
 * How the configuration file grows, unless the scenario fixes it with `listed`. A peer that joins adds
 * its address to the files of the others. That is no part of the protocol, so its message `joined`
 * bypasses the network. A peer that is down reads the new file when it restarts.
 *
 * Addresses count up, so the last address stands for all earlier ones. If many peers join at once,
 * each tells only its predecessor, and the last one tells everybody.
 */
import { type Address, type MachineEnvironment, MILLISECOND } from '../../sim/protocol.ts';
import { relink } from './setup/topology.ts';
import type { PeerState } from './state.ts';
import type { GossipContext, GossipTypes, PeerBoot } from './types.ts';

const JOINED = { kind: 'joined' } as const;
const ANNOUNCE = { kind: 'announce' } as const;
/** A newcomer waits this long for the message of a later one. */
const ANNOUNCE_AFTER_US = MILLISECOND;

/** How many peers this peer's configuration file lists. */
export function countListed({ listed }: PeerState, { config }: MachineEnvironment<GossipTypes>): number {
  return listed ?? config.peers;
}

export function readList(state: PeerState, { listed }: PeerBoot, ctx: GossipContext): PeerState {
  if (listed === undefined) return state;
  if (listed === ctx.self + 1) {
    ctx.send(ctx.self - 1, JOINED);
    ctx.setTimer(ANNOUNCE, ANNOUNCE_AFTER_US);
  }
  return { ...state, listed };
}

export function announce(state: PeerState, ctx: GossipContext): PeerState {
  if (state.listed === ctx.self + 1) for (let to = 0; to < ctx.self - 1; to++) ctx.send(to, JOINED);
  return state;
}

/** Any datagram shows that its sender has joined, even if the last newcomer crashed before it could tell. */
export function addToList(state: PeerState, sender: Address, ctx: GossipContext): PeerState {
  const before = countListed(state, ctx);
  if (sender < before || ctx.config.hasFixedList) return state;
  const listed = sender + 1;
  return { ...state, listed, neighbours: relink(state.neighbours, ctx.self, before, listed, ctx.config.topology) };
}
