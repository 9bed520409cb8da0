/** Numbers on a run, with their definitions. */

import { kindsFor, type MetricDefinition, type RunSummary, SECOND } from '../../../sim/protocol.ts';
import { countSent, mean, ratio } from '../../common/numbers.ts';
import { fingerStart, successorIndex } from '../identifiers.ts';
import { MESSAGES } from '../messages.ts';
import { isKnown, type Peer, type PeerState } from '../state.ts';
import { firstFreeFinger } from '../tables.ts';
import type { ChordTypes, ChordWorld } from '../types.ts';
import { captureRing, findRings, isSuccessor, type Ring } from './ground-truth.ts';
import { type JudgeState, storedCount, storedFiles } from './judge.ts';

export const METRICS: Readonly<Record<string, MetricDefinition>> = {
  // Measures of operations.
  'path length': {
    unit: 'hops',
    description:
      "Forwardings of a lookup from the initiator to the key's immediate predecessor: neither the initiator nor the final successor counts, nor do peers that did not answer.",
  },
  'time-outs': {
    unit: 'contacts',
    description:
      'Contacts of a lookup that did not answer on its way (iterative), or attempts that were given up (recursive).',
  },
  'dead answers': { unit: 'contacts', description: 'Answers of a lookup that turned out dead (verify).' },
  'lookup stretch': {
    unit: 'times',
    description:
      'Time of a lookup, divided by the mean round trip from its initiator straight to the peer that it found. Lookups that found the initiator or its host do not count.',
  },
  holders: { unit: 'peers', description: 'Peers that had an uploaded file when it was acknowledged.' },

  // Gauges.
  members: { unit: 'peers', description: 'Live peers on the ring.' },
  appendages: { unit: 'peers', description: 'Members that do not reach themselves through best successors.' },
  'successor staleness': {
    unit: 'ratio',
    description: 'Share of the members whose successor is not the next live member.',
  },
  'finger staleness': {
    unit: 'ratio',
    description:
      'Share of the fingers beyond the successor that are not the successor of their start among the live members.',
  },
  'dead fingers': {
    unit: 'ratio',
    description: 'Share of the fingers beyond the successor that name a dead peer, or none.',
  },
  'keys per peer': { unit: 'keys', description: 'Keys that a live member is responsible for by the membership; mean.' },
  'keys per peer p1': {
    unit: 'keys',
    description: '1 % of the live members are responsible for at most this many keys.',
  },
  'keys per peer p99': {
    unit: 'keys',
    description: '99 % of the live members are responsible for at most this many keys.',
  },
  'keys per peer max': { unit: 'keys', description: 'The most keys that one live member is responsible for.' },
  'peers without keys': { unit: 'ratio', description: 'Share of the live members that are responsible for no key.' },
  'keys per host': {
    unit: 'keys',
    description: 'Keys that a host is responsible for, with all its virtual nodes; mean.',
  },
  'keys per host p1': { unit: 'keys', description: '1 % of the hosts are responsible for at most this many keys.' },
  'keys per host p99': { unit: 'keys', description: '99 % of the hosts are responsible for at most this many keys.' },
  'keys per host max': { unit: 'keys', description: 'The most keys that one host is responsible for.' },
  'hosts without keys': { unit: 'ratio', description: 'Share of the hosts that are responsible for no key.' },
  'files held per peer': { unit: 'files', description: 'Files in the store of a live member, copies included; mean.' },

  // Summary.
  'live peers taken for dead': {
    unit: 'times',
    description:
      'How often a peer went on as if a live member were dead, because it did not answer in time. What is proved of the correct variant holds only while this is 0.',
    wholeRun: true,
  },
  'maintenance rate': {
    unit: '1/s',
    description: 'Messages that keep ring, fingers and copies right, sent for each peer and second that it was up.',
  },
  'maintenance messages': { unit: 'messages', description: 'All messages that keep ring, fingers and copies right.' },
  'failed lookups per 10,000': { unit: 'lookups', description: 'Lookups without an answer, of 10,000 that ended.' },
  'incorrect lookups per 10,000': {
    unit: 'lookups',
    description: 'Lookups with a wrong or stale answer, of 10,000 that ended.',
  },
  'convergence time': {
    unit: 'us',
    description:
      'From the last fault or change of membership until every pointer and finger was ideal for good; there only if `ideal ring` was watched.',
    wholeRun: true,
    watches: 'ideal ring',
  },
};

const MAINTENANCE = kindsFor(MESSAGES, 'maintenance');

export function summary(run: RunSummary<ChordTypes, JudgeState>): Readonly<Record<string, number>> {
  const { judged, sentByKind, processUpUs, holdsSinceUs, lastDisturbanceUs } = run;
  const maintenance = countSent(MAINTENANCE, sentByKind);
  const lookups = run.countEnded('lookup') + run.countEnded('lookup', 'aborted');
  const failed = run.countEnded('lookup', 'failed');
  const incorrect = run.countEnded('lookup', 'wrong') + run.countEnded('lookup', 'stale');
  const idealSinceUs = holdsSinceUs['ideal ring'];
  return {
    'live peers taken for dead': judged.falseDeaths,
    'maintenance messages': maintenance,
    'maintenance rate': ratio(maintenance, processUpUs / SECOND),
    'failed lookups per 10,000': ratio(10_000 * failed, lookups),
    'incorrect lookups per 10,000': ratio(10_000 * incorrect, lookups),
    ...(idealSinceUs === undefined
      ? {}
      : { 'convergence time': Math.max(0, (idealSinceUs ?? Infinity) - (lastDisturbanceUs ?? 0)) }),
  };
}

// Gauges: how far the tables are from what the membership says, and how the files are spread

type Gauges = Readonly<Record<string, number>>;

export function gauges(world: ChordWorld, judged: JudgeState): Gauges {
  const ring = captureRing(world, judged.timeline.members);
  const { members, states } = ring;
  const after = (i: number) => members[(i + 1) % members.length];
  const stale = states.filter(({ successors }, i) => successors[0]?.address !== after(i).address).length;
  return {
    members: members.length,
    // Where each member is followed by the next one, all are on one ring.
    appendages: stale === 0 ? 0 : members.length - findRings(ring).rings.flat().length,
    'successor staleness': ratio(stale, members.length),
    ...fingerStaleness(ring),
    ...keysOf(ring, judged),
    'files held per peer': mean(states.map(({ store }) => store.length)),
  };
}

// Fingers

/** Fingers of one member beyond its successor: the others are the successor itself. */
interface FingerCount {
  /** The members when it was counted. */
  readonly members: readonly Peer[];
  readonly all: number;
  /** Not the successor of their start. */
  readonly stale: number;
  /** No live member. */
  readonly dead: number;
}

/** Both tables and membership are immutable, and most are still the same at the next reading. */
const fingerCounts = new WeakMap<PeerState['fingers'], FingerCount>();

function fingerStaleness(ring: Ring): Gauges {
  const sum = { all: 0, stale: 0, dead: 0 };
  for (const state of ring.states) {
    const { successors, fingers } = state;
    if (successors.length === 0 || !isKnown(successors[0])) continue;
    let count = fingerCounts.get(fingers);
    if (count?.members !== ring.members) {
      count = countFingers(ring, state);
      fingerCounts.set(fingers, count);
    }
    sum.all += count.all;
    sum.stale += count.stale;
    sum.dead += count.dead;
  }
  return { 'finger staleness': ratio(sum.stale, sum.all), 'dead fingers': ratio(sum.dead, sum.all) };
}

function countFingers(ring: Ring, state: PeerState): FingerCount {
  const { me, fingers } = state;
  const count = { members: ring.members, all: 0, stale: 0, dead: 0 };
  const { ringSize } = ring.world.config;
  for (let i = firstFreeFinger(state, ring.world.config); i < fingers.length; i++) {
    const finger = fingers[i];
    count.all++;
    if (finger === null || ring.before[finger.address] === undefined) count.dead++;
    if (finger === null || !isSuccessor(ring, finger, fingerStart(me.id, i, ringSize))) count.stale++;
  }
  return count;
}

// Files

/** Counts keys by the membership, so that transfers under way do not change the load balance. */
function keysOf({ world, members: all }: Ring, judged: JudgeState): Gauges {
  // Without files all these numbers are 0, and a large ring need not be counted.
  const members = storedCount(judged) === 0 ? [] : all;
  const perPeer = members.map(() => 0);
  if (members.length > 0) for (const { key } of storedFiles(judged)) perPeer[successorIndex(members, key)]++;
  const perHost = new Map<string, number>();
  members.forEach(({ address }, i) => {
    const { host } = world.process(address);
    perHost.set(host, (perHost.get(host) ?? 0) + perPeer[i]);
  });
  const ofHosts = [...perHost.values()];
  return {
    ...spread('keys per peer', perPeer),
    'peers without keys': shareOfNone(perPeer),
    ...spread('keys per host', ofHosts),
    'hosts without keys': shareOfNone(ofHosts),
  };
}

function spread(metric: string, values: readonly number[]): Gauges {
  const sorted = values.toSorted((a, b) => a - b);
  return {
    [metric]: mean(sorted),
    [`${metric} p1`]: percentile(sorted, 0.01),
    [`${metric} p99`]: percentile(sorted, 0.99),
    [`${metric} max`]: sorted.at(-1) ?? 0,
  };
}

function shareOfNone(loads: readonly number[]): number {
  return ratio(loads.filter((load) => load === 0).length, loads.length);
}

/** The least value with at least this share of all values at or below it. */
function percentile(sorted: readonly number[], share: number): number {
  return sorted.length === 0 ? 0 : sorted[Math.ceil(sorted.length * share) - 1];
}
