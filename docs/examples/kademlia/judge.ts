/**
 * The judge sees all peers. So it knows which answers are right, and which peers are really close.
 */
import { type Address, eachLive, type Judge, type Property, type World } from 'peerscope/protocol';
import { bucketIndex, byDistance, distance, hashOf, idOf } from './identifiers.ts';
import type { KademliaTypes, Outcome } from './types.ts';

/** The values that clients have stored, by key. */
export type JudgeState = Readonly<Record<string, string>>;

export const judge: Judge<KademliaTypes, JudgeState> = {
  init: () => ({}),
  observe: (stored, seen) => (seen.kind === 'noted' ? { ...stored, [seen.note.key]: seen.note.value } : stored),
  verdict(stored, atStart, { operation: { key }, outcome }, world) {
    if (outcome === null || outcome.kind === 'notStored') return { verdict: 'failed' };
    const measures = { hops: outcome.hops, 'peers asked': outcome.asked };
    if (outcome.kind !== 'stored')
      return { verdict: verdictOn(outcome, key, [atStart[key], stored[key]], world), measures };
    const closest = byDistance(livePeers(world), hashOf(key)).slice(0, world.config.copies);
    const found = closest.filter((peer) => outcome.holders.includes(peer));
    const verdict = found.includes(closest[0]) ? 'correct' : 'misplaced';
    return { verdict, measures: { ...measures, 'closest found': found.length / closest.length } };
  },
  // A lookup skips a peer whose response is lost, but no loss removes a stored value.
  allowsUnderLoss: (_stored, { judgement }) => judgement?.verdict !== 'lost',
  verdicts: {
    correct: { good: true, description: 'The value is the right one, or is at the closest peer now.' },
    wrong: { good: false, description: 'The value is an older one.' },
    missed: { good: false, description: 'A live peer has the value, but the lookup did not find it.' },
    lost: { good: false, description: 'No live peer has the value any more.' },
    misplaced: { good: false, description: 'The closest peer did not get the value.' },
    failed: { good: false, noResult: true, description: 'The closest peer did not confirm the value.' },
  },
};

/** @param expected the values at the start and at the end of the operation; undefined for none. */
function verdictOn(
  outcome: Outcome,
  key: string,
  expected: readonly (string | undefined)[],
  world: World<KademliaTypes>,
): string {
  // A value that is being stored may be found or not.
  if (expected[0] === undefined) return 'correct';
  if (outcome.kind === 'found') return expected.includes(outcome.value) ? 'correct' : 'wrong';
  return isKept(key, world) ? 'missed' : 'lost';
}

export const properties: Readonly<Record<string, Property<KademliaTypes, JudgeState>>> = {
  'closest peers known': {
    description: 'Each live peer knows the live peer that is closest to it.',
    touchedBy: (before, after) => before.buckets !== after.buckets,
    check(world) {
      const live = livePeers(world);
      return eachLive(world, ({ address, state }) => {
        const closest = closestTo(address, live);
        if (closest === null) return null;
        const bucket = state.buckets[bucketIndex(idOf(address), idOf(closest))];
        const isKnown = bucket.some(({ peer, silent }) => peer === closest && !silent);
        return isKnown ? null : `does not know ${world.process(closest).name}`;
      });
    },
  },
  'no value lost': {
    description: 'Each stored value is at a live peer.',
    touchedBy: () => false,
    check(world, stored) {
      const lost = Object.keys(stored).find((key) => !isKept(key, world));
      return lost === undefined ? null : { message: `no live peer has ${lost}`, processes: [] };
    },
  },
};

/** Its closest neighbour; null if it is alone. This runs often, so it does not sort. */
function closestTo(peer: Address, live: readonly Address[]): Address | null {
  const id = idOf(peer);
  let [closest, least]: [Address | null, number] = [null, Infinity];
  for (const other of live) {
    const far = distance(idOf(other), id);
    if (other !== peer && far < least) [closest, least] = [other, far];
  }
  return closest;
}

function livePeers(world: World<KademliaTypes>): readonly Address[] {
  return Array.from({ length: world.size }, (_, address) => address).filter((address) => world.alive(address));
}

function isKept(key: string, world: World<KademliaTypes>): boolean {
  return livePeers(world).some((address) => world.process(address).state.values[key] !== undefined);
}
