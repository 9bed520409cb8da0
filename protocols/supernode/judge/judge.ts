/**
 * The judge sees all processes and remembers their past:
 * - which location ever had which content: an answer that names another location is wrong;
 * - since when each node has served a resource: a search that finds nothing meanwhile is a false
 *   negative;
 * - which live node belongs to which supernode;
 * - which dead nodes are still in an index, and how long it took to remove the others.
 *
 * A live node counts from its first registration until it leaves, even if its supernode has
 * forgotten it or removed it as dead: the judge must notice such mistakes.
 */
import type { Address, Judge } from '../../../sim/protocol.ts';
import { count } from '../../common/durations.ts';
import { itemsOf } from '../../common/holder-index.ts';
import { registriesOf } from '../../common/registrations.ts';
import { observing, searchAnswered } from '../../common/searches.ts';
import { follow, remember, type Timeline } from '../../common/timeline.ts';
import { forEachDifference, get, remove, set, type Trie } from '../../common/trie.ts';
import { addressesOf } from '../../common/world.ts';
import { locationOf } from '../locations.ts';
import { homeOf, ownEntries } from '../node-registration.ts';
import type { ResourceEntry } from '../resources.ts';
import type { NodeState, State, SupernodeState } from '../state.ts';
import type { SupernodeNote, SupernodeTypes } from '../types.ts';
import { liveSupernodes, nodeChanged, type SupernodeWorld } from './ground-truth.ts';
import { EMPTY_JUDGED, type Home, type Judged, SEARCHES } from './state.ts';
import { VERDICTS, verdictOn, verdictOnFinding } from './verdicts.ts';

/** About as many as a busy group sends during one search. */
const DATAGRAMS_KEPT = 48;

export const judge: Judge<SupernodeTypes, Judged> = {
  verdicts: VERDICTS,

  init: (world) => addressesOf(world).reduce((judged, address) => started(judged, address, world), EMPTY_JUDGED),

  watches: (before, after) =>
    before.role === 'supernode'
      ? before.registrations !== (after as SupernodeState).registrations
      : nodeChanged(before, after),

  observe: observing<SupernodeTypes, Judged>(SEARCHES, { started, stopped, changed, noted }),
  verdict: verdictOn,
};

// --- The timeline ---

function started(judged: Judged, address: Address, world: SupernodeWorld): Judged {
  const { state } = world.process(address);
  if (state.role === 'supernode') return judged;
  const alive = {
    ...judged,
    deadSinceUs: remove(judged.deadSinceUs, address),
    ghosts: judged.ghosts.filter((ghost) => ghost.node !== address),
    timeline: rememberAll(judged.timeline, state),
    homes: set(judged.homes, address, homeAfterStart(judged, address, state, world)),
  };
  return followNode(alive, address, state, world);
}

/** A node that restarts with the same supernode counts as registered at once: it never left. */
function homeAfterStart(judged: Judged, node: Address, state: NodeState, world: SupernodeWorld): Home {
  const before = get(judged.homes, node);
  const supernode = homeOf(state);
  const wasRegistered = before?.supernode === supernode && before.sinceUs !== null;
  return { supernode, sinceUs: wasRegistered ? world.nowUs : null };
}

function stopped(judged: Judged, address: Address, world: SupernodeWorld): Judged {
  const { state } = world.process(address);
  if (state.role === 'supernode')
    return { ...judged, ghosts: judged.ghosts.filter((ghost) => ghost.supernode !== address) };
  const registries = registriesOf(address, liveSupernodes(world));
  const ghosts = registries.map(([supernode]) => ({ node: address, supernode, sinceUs: world.nowUs }));
  const deadSinceUs = set(judged.deadSinceUs, address, world.nowUs);
  return followNode({ ...judged, deadSinceUs, ghosts: [...judged.ghosts, ...ghosts] }, address, state, world);
}

function changed(judged: Judged, address: Address, before: State, after: State, world: SupernodeWorld): Judged {
  if (before.role === 'node' && after.role === 'node') {
    const homes = homesAfter(judged, address, after, world);
    if (before.resources === after.resources) return { ...judged, homes };
    return followNode({ ...judged, homes, timeline: rememberAll(judged.timeline, after) }, address, after, world);
  }
  let now = judged;
  if (before.role === 'supernode' && after.role === 'supernode') {
    forEachDifference(before.registrations, after.registrations, (key, was, is) => {
      const node = Number(key);
      const { state } = world.process(node);
      if (is !== undefined && state.role === 'node')
        now = followNode(now, node, state, world, itemsOf(after.index, node));
      if (was === undefined || is === undefined) now = followGhost(now, address, node, is !== undefined, world.nowUs);
    });
  }
  return now;
}

function homesAfter(judged: Judged, node: Address, state: NodeState, world: SupernodeWorld): Trie<Home> {
  const supernode = homeOf(state);
  const before = get(judged.homes, node);
  const sinceUs = before?.supernode === supernode ? before.sinceUs : null;
  return set(judged.homes, node, { supernode, sinceUs: sinceUs ?? (state.registered ? world.nowUs : null) });
}

/** A supernode has registered a node for the first time, or has removed it. It matters if the node is dead. */
function followGhost(judged: Judged, supernode: Address, node: Address, isRegistered: boolean, nowUs: number): Judged {
  const deadSinceUs = get(judged.deadSinceUs, node);
  if (deadSinceUs === undefined) return judged;
  if (isRegistered) return { ...judged, ghosts: [...judged.ghosts, { node, supernode, sinceUs: nowUs }] };
  const ghosts = judged.ghosts.filter((ghost) => ghost.node !== node || ghost.supernode !== supernode);
  return { ...judged, ghosts, detection: count(judged.detection, nowUs - deadSinceUs) };
}

/** @param registeredNow the entries that a supernode has just registered for the node. */
function followNode(
  judged: Judged,
  node: Address,
  state: NodeState,
  world: SupernodeWorld,
  registeredNow: readonly ResourceEntry[] = [],
): Judged {
  const status = { isLive: world.alive(node), has: ownEntries(state), registeredNow };
  return { ...judged, timeline: follow(judged.timeline, node, status, world.nowUs) };
}

function rememberAll(timeline: Timeline, { resources, endpoint }: NodeState): Timeline {
  return resources.reduce((now, { id, name }) => remember(now, locationOf(endpoint, name), id), timeline);
}

// --- What was noted ---

function noted(judged: Judged, from: Address, note: SupernodeNote, world: SupernodeWorld): Judged {
  switch (note.kind) {
    case 'answered': {
      const { operation, findings, via } = note;
      const isByGroup = via === 'group' && findings.some((finding) => finding.location !== null);
      const counted = isByGroup ? { ...judged, foundByGroup: judged.foundByGroup + 1 } : judged;
      const rate = (startUs: number) => findings.map((finding) => verdictOnFinding(judged, finding, startUs, world));
      return searchAnswered(counted, operation, world.nowUs, rate);
    }
    case 'multicast': {
      const datagram = { atUs: world.nowUs, from, text: note.text };
      return { ...judged, datagrams: [...judged.datagrams.slice(1 - DATAGRAMS_KEPT), datagram] };
    }
    case 'missed':
      return { ...judged, lastMiss: { supernode: from, node: note.node, inARow: note.inARow } };
    case 'removed':
      return removed(judged, from, note.node, world);
    default:
      return judged;
  }
}

function removed(judged: Judged, supernode: Address, node: Address, world: SupernodeWorld): Judged {
  const { lastMiss } = judged;
  const struckOut =
    lastMiss?.supernode === supernode && lastMiss.node === node && lastMiss.inARow >= world.config.strikes;
  return {
    ...judged,
    falseRemovals: judged.falseRemovals + (world.alive(node) ? 1 : 0),
    earlyRemovals: struckOut ? judged.earlyRemovals : [...judged.earlyRemovals, node],
  };
}
