/** The accuracy and the completeness of the failure detector (Chandra and Toueg 1996, section 3). */

import type { Address, Violation } from '../../../sim/protocol.ts';
import { liveProcesses, nameOf, violation } from '../../common/world.ts';
import { find } from '../by-origin.ts';
import { currentConfig } from '../setup/grown-config.ts';
import type { PeerState } from '../state.ts';
import type { GossipWorld } from '../types.ts';
import type { JudgeState } from './state.ts';
import { suspicionBoundUs } from './time-limits.ts';
import { firstDead, firstPeer } from './violations.ts';

export function checkLiveTrusted(world: GossipWorld): Violation | null {
  if (world.config.suspicionUs === null || !isAnyLivePeerSuspected(world)) return null;
  return findWrongSuspicion(world, (holder, origin) => world.alive(origin) && isSuspected(holder, origin));
}

export function checkDeadSuspected(
  world: GossipWorld,
  judgeState: JudgeState,
  boundUs = suspicionBoundUs(currentConfig(world)),
): Violation | null {
  if (world.config.suspicionUs === null) return null;
  const endedBeforeUs = world.nowUs - boundUs;
  return firstDead(judgeState, (dead, endedAtUs) => {
    const trusts = (holder: PeerState, origin: Address) => origin === dead && !isSuspected(holder, origin);
    return endedAtUs > endedBeforeUs ? null : findWrongSuspicion(world, trusts, endedBeforeUs);
  });
}

function findWrongSuspicion(
  world: GossipWorld,
  wrong: (holder: PeerState, origin: Address) => boolean,
  sinceUs = Number.POSITIVE_INFINITY,
): Violation | null {
  return firstPeer(world, (peer) => {
    if (peer.startedAtUs > sinceUs) return null;
    const origin = peer.state.store.find((entry) => wrong(peer.state, entry.origin))?.origin;
    if (origin === undefined) return null;
    const verb = isSuspected(peer.state, origin) ? 'suspects' : 'trusts';
    const status = world.alive(origin) ? 'alive' : 'dead';
    return violation(`${peer.name} ${verb} ${nameOf(origin, world)}, which is ${status}`, [peer.address, origin]);
  });
}

/** A quick test before the search: lists of suspects are short, and stores are long. */
function isAnyLivePeerSuspected(world: GossipWorld): boolean {
  return liveProcesses(world).some(({ state }) => state.suspects.some(({ origin }) => world.alive(origin)));
}

export function isSuspected(holder: PeerState, origin: Address): boolean {
  return find(holder.suspects, origin) !== undefined;
}
