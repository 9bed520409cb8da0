/**
 * The judge sees all processes and remembers their past:
 * - which resources each peer ever had: an answer that names another peer is wrong;
 * - since when each peer has served a resource: a search should find it meanwhile;
 * - which peers have lost their superpeer, and how long they took to find another;
 * - how many peers the balancer has assigned to each group since the live superpeers last changed.
 *
 * A live peer counts from its first registration until it leaves. If it is not found although a
 * live superpeer has it in its index, the search went wrong; otherwise the registration did.
 */
import type { Address, Judge } from '../../../sim/protocol.ts';
import { count } from '../../common/durations.ts';
import { type Item, itemsOf } from '../../common/holder-index.ts';
import { oneMore } from '../../common/incidents.ts';
import { observing, searchAnswered } from '../../common/searches.ts';
import { follow, remember, setServing, type Timeline } from '../../common/timeline.ts';
import { addressesIn, forEachDifference, get, set, type Trie } from '../../common/trie.ts';
import { addressesOf, nameOf, namesOf } from '../../common/world.ts';
import { groupCount } from '../setup/config.ts';
import type { PeerState, State, SuperpeerState } from '../state.ts';
import type { SuperpeerNote, SuperpeerTypes } from '../types.ts';
import { activityChanged, isOrphan, isServing, keysOf, type SuperpeerWorld } from './ground-truth.ts';
import { EMPTY_JUDGED, type Judged, type Orphan, SEARCHES } from './state.ts';
import { VERDICTS, verdictOn, verdictOnAnswer } from './verdicts.ts';

export const judge: Judge<SuperpeerTypes, Judged> = {
  verdicts: VERDICTS,

  init: (world) =>
    addressesOf(world).reduce((judged, address) => started(judged, address, world), rebalanced(EMPTY_JUDGED, world)),

  watches(before, after) {
    if (before.role === 'superpeer') return before.registrations !== (after as SuperpeerState).registrations;
    if (before.role === 'peer') return peerChanged(before, after as PeerState);
    return activityChanged(before, after);
  },

  observe: observing<SuperpeerTypes, Judged>(SEARCHES, { started, stopped, changed, noted }),
  verdict: verdictOn,
};

/** Whether its resources or superpeers have changed, and not only its last contact. */
function peerChanged(before: PeerState, after: PeerState): boolean {
  if (before.resources !== after.resources || before.phase !== after.phase) return true;
  if (before.partners === after.partners) return false;
  return after.partners.some(({ superpeer, lost, confirmed }, i) => {
    const was = before.partners[i];
    return was?.superpeer !== superpeer || was.lost !== lost || (was.confirmed === null) !== (confirmed === null);
  });
}

// --- The timeline ---

function started(judged: Judged, address: Address, world: SuperpeerWorld): Judged {
  const { state } = world.process(address);
  if (state.role === 'balancer') return rebalanced(judged, world);
  if (state.role === 'superpeer') return judged;
  const timeline = rememberAll(judged.timeline, address, state);
  const remembered = { ...judged, timeline, homes: homesAfter(judged, address, state) };
  return followPeer(remembered, address, state, world);
}

function stopped(judged: Judged, address: Address, world: SuperpeerWorld): Judged {
  const { state } = world.process(address);
  if (state.role === 'balancer') return judged;
  if (state.role === 'peer') return followPeer(withoutOrphan(judged, address), address, state, world);
  // Its index is gone. Peers that only it had registered are orphans now.
  let now = judged;
  for (const peer of addressesIn(state.index.byHolder)) {
    now = updateIndexed(now, peer, keysOf(state, peer), world);
    if (isOrphan(peer, world)) now = orphaned(now, peer, 'superpeer ended', world);
  }
  return now;
}

function changed(judged: Judged, address: Address, before: State, after: State, world: SuperpeerWorld): Judged {
  if (before.role === 'peer' && after.role === 'peer') {
    const followed = { ...judged, homes: homesAfter(judged, address, after) };
    if (before.resources === after.resources && before.phase === after.phase) return followed;
    const timeline = rememberAll(judged.timeline, address, after);
    const updated = updateIndexed({ ...followed, timeline }, address, before.resources, world);
    return followPeer(updated, address, after, world);
  }
  if (before.role === 'superpeer' && after.role === 'superpeer') {
    let now = judged;
    forEachDifference(before.registrations, after.registrations, (key) => {
      const peer = Number(key);
      now = updateIndexed(now, peer, keysOf(before, peer), world);
      now = registrationChanged(now, peer, itemsOf(after.index, peer), world);
    });
    return now;
  }
  return rebalanced(judged, world);
}

/** @param registeredNow the items of the peer in the index, undefined if it was removed. */
function registrationChanged(
  judged: Judged,
  peer: Address,
  registeredNow: readonly Item[] | undefined,
  world: SuperpeerWorld,
): Judged {
  if (registeredNow === undefined) return isOrphan(peer, world) ? orphaned(judged, peer, 'struck out', world) : judged;
  const { state } = world.process(peer);
  const now = state.role === 'peer' ? followPeer(judged, peer, state, world, registeredNow) : judged;
  const orphan = now.orphans.find((one) => one.peer === peer);
  if (orphan === undefined) return now;
  const home = withoutOrphan(now, peer);
  if (orphan.because !== 'superpeer ended') return home;
  return { ...home, rehoming: count(home.rehoming, world.nowUs - orphan.sinceUs) };
}

function orphaned(judged: Judged, peer: Address, because: Orphan['because'], world: SuperpeerWorld): Judged {
  return { ...judged, orphans: [...judged.orphans, { peer, sinceUs: world.nowUs, because }] };
}

function withoutOrphan(judged: Judged, peer: Address): Judged {
  const orphans = judged.orphans.filter((one) => one.peer !== peer);
  return orphans.length === judged.orphans.length ? judged : { ...judged, orphans };
}

/** @param registeredNow the items that a superpeer has just registered for the peer. */
function followPeer(
  judged: Judged,
  peer: Address,
  { phase, resources }: PeerState,
  world: SuperpeerWorld,
  registeredNow: readonly Item[] = [],
): Judged {
  const has = phase === 'leaving' ? [] : resources.map((name) => ({ key: name }));
  const timeline = follow(judged.timeline, peer, { isLive: world.alive(peer), has, registeredNow }, world.nowUs);
  return updateIndexed({ ...judged, timeline }, peer, resources, world);
}

/** Updates whether a live superpeer has these resources of the peer in its index. */
function updateIndexed(judged: Judged, peer: Address, names: readonly string[], world: SuperpeerWorld): Judged {
  let { indexed } = judged;
  for (const name of names) indexed = setServing(indexed, name, peer, isServing(peer, name, world), world.nowUs);
  return indexed === judged.indexed ? judged : { ...judged, indexed };
}

/**
 * The superpeers of a peer, even if they have forgotten it, but not those that it considers dead.
 */
function homesAfter({ homes }: Judged, peer: Address, state: PeerState): Trie<readonly Address[]> {
  const before = get(homes, peer) ?? [];
  const partners = state.phase === 'home' ? state.partners.filter((partner) => !partner.lost) : [];
  const known = partners.filter(({ superpeer, confirmed }) => confirmed !== null || before.includes(superpeer));
  const superpeers = known.map(({ superpeer }) => superpeer);
  return set(homes, peer, superpeers);
}

function rememberAll(timeline: Timeline, peer: Address, { resources }: PeerState): Timeline {
  return resources.reduce((now, name) => remember(now, peer, name), timeline);
}

// --- The balancer ---

/** The count begins again. */
function rebalanced(judged: Judged, world: SuperpeerWorld): Judged {
  return { ...judged, handed: Array.from({ length: groupCount(world.config) }, () => 0) };
}

/** Longer than before if a superpeer has joined. */
function oneMoreHanded(handed: readonly number[], group: number): readonly number[] {
  const length = Math.max(handed.length, group + 1);
  return Array.from({ length }, (_, one) => (handed[one] ?? 0) + (one === group ? 1 : 0));
}

// --- What was noted ---

function noted(judged: Judged, address: Address, note: SuperpeerNote, world: SuperpeerWorld): Judged {
  switch (note.kind) {
    case 'answered': {
      const { operation, name, peer, incomplete } = note;
      const rate = (startUs: number) => [verdictOnAnswer(judged, name, peer, incomplete, startUs, world)];
      return searchAnswered(judged, operation, world.nowUs, rate);
    }
    case 'shutDown': {
      const text = `${nameOf(address, world)} shut down: it had lost ${namesOf(note.superpeers, world)}`;
      return { ...judged, dark: oneMore(judged.dark, text) };
    }
    case 'foundElsewhere':
      return { ...judged, foundElsewhere: judged.foundElsewhere + 1 };
    case 'handed':
      return { ...judged, handed: oneMoreHanded(judged.handed, note.group) };
    default:
      return judged;
  }
}
