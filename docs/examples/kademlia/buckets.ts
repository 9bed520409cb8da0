/**
 * The buckets: which peers a peer knows (section 2.2 of the paper). It knows many of the few that
 * are close, and few of the many that are far away.
 */
import type { Address } from 'peerscope/protocol';
import { BITS, bucketIndex, byDistance, idOf } from './identifiers.ts';
import type { Buckets, Contact, PeerContext, State } from './types.ts';

export const EMPTY: Buckets = Array.from({ length: BITS }, () => []);

/**
 * Notes that a peer has sent something. In a full bucket, old peers are worth more than new ones:
 * who has been there for long will probably stay. So a newcomer gets only the place of a dead peer.
 */
export function recordContact(state: State, peer: Address, ctx: PeerContext): State {
  if (peer === ctx.self) return state;
  const bucket = bucketFor(state, peer, ctx);
  const newest = bucket.at(-1);
  if (newest?.peer === peer && !newest.silent) return state;
  const others = bucket.filter((contact) => contact.peer !== peer);
  const contact = { peer, silent: false };
  if (others.length < ctx.config.copies) return withBucket(state, [...others, contact], peer, ctx);
  const dead = others.find(({ silent }) => silent);
  if (dead !== undefined) return withBucket(state, [...others.filter((each) => each !== dead), contact], peer, ctx);
  ctx.request(others[0].peer, { kind: 'ping' }, { kind: 'ping', newcomer: peer }, ctx.config.timeout);
  return state;
}

/** Notes that a peer did not answer. */
export function recordTimeout(state: State, peer: Address, ctx: PeerContext): State {
  if (peer === ctx.self) return state;
  const bucket = bucketFor(state, peer, ctx);
  if (!bucket.some((contact) => contact.peer === peer)) return state;
  const others = bucket.filter((contact) => contact.peer !== peer);
  return withBucket(state, ctx.config.keepsSilent ? [{ peer, silent: true }, ...others] : others, peer, ctx);
}

/** The peers that this one would ask, or name to others: at most k, closest first. */
export function closestKnown(
  { buckets }: State,
  target: number,
  ctx: PeerContext,
  withSilent = false,
): readonly Address[] {
  const known = buckets.flat().filter(({ silent }) => withSilent || !silent);
  return byDistance(
    known.map(({ peer }) => peer),
    target,
  ).slice(0, ctx.config.copies);
}

function bucketFor({ buckets }: State, peer: Address, { self }: PeerContext): readonly Contact[] {
  return buckets[bucketIndex(idOf(self), idOf(peer))];
}

function withBucket(state: State, bucket: readonly Contact[], peer: Address, { self }: PeerContext): State {
  return { ...state, buckets: state.buckets.with(bucketIndex(idOf(self), idOf(peer)), bucket) };
}
