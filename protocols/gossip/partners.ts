/** Random partners from the configuration file, whether they are alive or not. */
import { type Address, type MachineEnvironment, NO_PROCESS } from '../../sim/protocol.ts';
import { countListed } from './newcomers.ts';
import type { PeerState } from './state.ts';
import type { GossipTypes } from './types.ts';

/** Different partners for a message: neighbours, or any peers if the topology is full. */
export function drawPartners(
  state: PeerState,
  ctx: MachineEnvironment<GossipTypes>,
  { count = ctx.config.fanout, except = NO_PROCESS } = {},
): readonly Address[] {
  const { neighbours } = state;
  if (neighbours === null) return drawOtherPeers(ctx, count, except, countListed(state, ctx));
  const others = neighbours.filter((address) => address !== except);
  return drawSample(others, count, ctx);
}

/** A random peer of the file other than this one and `except`, or `NO_PROCESS` if there is none. */
export function drawOtherPeer(
  ctx: MachineEnvironment<GossipTypes>,
  except: Address = NO_PROCESS,
  peers = ctx.config.peers,
): Address {
  const low = Math.min(ctx.self, except);
  const high = Math.max(ctx.self, except);
  const left = peers - inFile(ctx.self, peers) - (except === ctx.self ? 0 : inFile(except, peers));
  if (left < 1) return NO_PROCESS;
  let drawn = left === 1 ? 0 : ctx.random.int(left);
  if (low >= 0 && drawn >= low) drawn++;
  if (high !== low && drawn >= high) drawn++;
  return drawn;
}

/** `count` different peers, or all if there are fewer. */
export function drawOtherPeers(
  ctx: MachineEnvironment<GossipTypes>,
  count: number,
  except = NO_PROCESS,
  peers = ctx.config.peers,
): readonly Address[] {
  const found: Address[] = [];
  if (count * 4 > peers) {
    for (let address = 0; address < peers; address++)
      if (address !== ctx.self && address !== except) found.push(address);
    return drawSample(found, count, ctx);
  }
  // Among many peers a repeated draw is rare, and to list them all would be expensive.
  while (found.length < count) {
    const one = drawOtherPeer(ctx, except, peers);
    if (!found.includes(one)) found.push(one);
  }
  return found;
}

/** The beginning of a Fisher–Yates shuffle, in place. */
function drawSample(others: Address[], count: number, { random }: MachineEnvironment<GossipTypes>): readonly Address[] {
  const length = Math.min(count, others.length);
  for (let i = 0; i < length; i++) {
    const j = i + random.int(others.length - i);
    const chosen = others[j];
    others[j] = others[i];
    others[i] = chosen;
  }
  others.length = length;
  return others;
}

function inFile(address: Address, peers: number): number {
  return address >= 0 && address < peers ? 1 : 0;
}
