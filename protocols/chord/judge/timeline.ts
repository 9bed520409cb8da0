/**
 * Membership through time, as an immutable value: the members now, and the changes back to the
 * start as a linked list. A lookup's result is judged by walking back over the changes that
 * happened during the lookup, however long the run is.
 */

import { between, countBelow, successorIndex } from '../identifiers.ts';
import type { Peer } from '../state.ts';

export interface MembershipChange {
  readonly peer: Peer;
  /** True: it became a member. False: it ceased to be one. */
  readonly joined: boolean;
  /** True if it has stopped without handing over its successors. */
  readonly crashed?: boolean;
  readonly atUs: number;
  readonly before: MembershipChange | null;
}

export interface MembershipTimeline {
  /** Live members, sorted by identifier. */
  readonly members: readonly Peer[];
  /** The latest change; null at the start. */
  readonly changes: MembershipChange | null;
}

export function isListed({ members }: MembershipTimeline, peer: Peer): boolean {
  return members[countBelow(members, peer.id)]?.address === peer.address;
}

export function withMember(timeline: MembershipTimeline, peer: Peer, atUs = 0): MembershipTimeline {
  if (isListed(timeline, peer)) return timeline;
  const { members, changes } = timeline;
  return {
    members: members.toSpliced(countBelow(members, peer.id), 0, peer),
    changes: { peer, joined: true, atUs, before: changes },
  };
}

export function withoutMember(timeline: MembershipTimeline, peer: Peer, atUs = 0, crashed = false): MembershipTimeline {
  if (!isListed(timeline, peer)) return timeline;
  const { members, changes } = timeline;
  return {
    members: members.toSpliced(countBelow(members, peer.id), 1),
    changes: { peer, joined: false, ...(crashed && { crashed }), atUs, before: changes },
  };
}

/**
 * Whether the peer was successor(key) among the members at some instant from `since` to now: it was
 * a member, and no other member was in [key, peer). The loop goes back in time, change by change.
 * @param since an earlier value of the same timeline.
 */
export function wasSuccessor(now: MembershipTimeline, since: MembershipTimeline, key: number, peer: Peer): boolean {
  // Nearly always it still is.
  if (now.members[successorIndex(now.members, key)]?.address === peer.address) return true;
  let isHere = isListed(now, peer);
  let nearer = countFrom(now.members, key, peer.id);
  for (let change = now.changes; !(isHere && nearer === 0); change = change.before) {
    if (change === null || change === since.changes) return false;
    const { id, address } = change.peer;
    if (address === peer.address) isHere = !change.joined;
    else if (isFrom(key, id, peer.id)) nearer += change.joined ? -1 : 1;
  }
  return true;
}

/** Whether a member has survived an instant in which its next `count` successors all crashed. */
export function hasLostSuccessors({ members, changes }: MembershipTimeline, count: number): boolean {
  const ring = [...members];
  /** The peers that crashed at the time of `change`. They are not in `ring` yet. */
  let victims: Peer[] = [];
  const restore = (peer: Peer) => ring.splice(countBelow(ring, peer.id), 0, peer);
  for (let change = changes; change !== null; change = change.before) {
    if (change.crashed) victims.push(change.peer);
    else if (change.joined) ring.splice(countBelow(ring, change.peer.id), 1);
    else restore(change.peer);
    if (change.before?.crashed && change.before.atUs === change.atUs) continue;
    const gaps = Map.groupBy(victims, ({ id }) => successorIndex(ring, id));
    if (ring.length > 0 && [...gaps.values()].some((gap) => gap.length >= count)) return true;
    victims.forEach(restore);
    victims = [];
  }
  return false;
}

/** How many members lie in [key, id). */
function countFrom(members: readonly Peer[], key: number, id: number): number {
  const count = countBelow(members, id) - countBelow(members, key);
  return key <= id ? count : count + members.length;
}

/** Whether x lies in [key, id). */
function isFrom(key: number, x: number, id: number): boolean {
  return key !== id && (x === key || between(key, x, id));
}
