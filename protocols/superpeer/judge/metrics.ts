/** What is measured in a run, with definitions. */
import { kindsFor, type MetricDefinition, type RunSummary, type World } from '../../../sim/protocol.ts';
import { durationsSince, meanUs } from '../../common/durations.ts';
import { countSent, mean, ratio, sum } from '../../common/numbers.ts';
import { addressesIn } from '../../common/trie.ts';
import { MESSAGES } from '../messages.ts';
import type { SuperpeerTypes } from '../types.ts';
import { keysOf, livePeers, liveSuperpeers, orphansIn, servesNow } from './ground-truth.ts';
import { type JudgeState, SEARCHES } from './state.ts';

export const METRICS: Readonly<Record<string, MetricDefinition>> = {
  'live peers': { unit: 'peers', description: 'Live peers.' },
  'orphaned peers': {
    unit: 'peers',
    description: 'Live peers that no live superpeer has registered. Peers that are leaving do not count.',
  },
  'dark peers': {
    unit: 'peers',
    description: 'Peers that have shut down because their superpeer was gone.',
    wholeRun: true,
  },
  'stale entries': {
    unit: 'entries',
    description: 'Index entries of live superpeers for resources that the peer no longer serves.',
  },
  'peers per superpeer mean': { unit: 'peers', description: 'Registered peers of a live superpeer: the mean.' },
  'peers per superpeer max': { unit: 'peers', description: 'Registered peers of a live superpeer: the maximum.' },
  'success ratio': {
    unit: 'ratio',
    description: 'Share of searches and downloads with a correct outcome. "Not found" can be correct.',
  },
  'messages per search': {
    unit: 'messages',
    description: 'Searches, lookups and their answers, for each search or download of a client.',
  },
  'lookups per search': {
    unit: 'messages',
    description: 'Lookups between superpeers, for each search or download of a client.',
  },
  'load mean': {
    unit: 'requests',
    description: 'Searches and lookups that a superpeer has handled since its last start: the mean.',
    wholeRun: true,
  },
  'load max': {
    unit: 'requests',
    description: 'Searches and lookups that a superpeer has handled since its last start: the maximum.',
    wholeRun: true,
  },
  're-homing time mean': {
    unit: 'us',
    description: "From the end of a peer's last superpeer to its registration with another: the mean.",
  },
  're-homing time max': {
    unit: 'us',
    description: "From the end of a peer's last superpeer to its registration with another: the longest.",
    wholeRun: true,
  },
  're-homings': {
    unit: 'peers',
    description: 'How often a peer that had lost its superpeer was registered with another.',
  },
};

export function gauges(world: World<SuperpeerTypes>, judged: JudgeState): Readonly<Record<string, number>> {
  let stale = 0;
  const loads = liveSuperpeers(world).map(([, superpeer]) => {
    const registered = addressesIn(superpeer.registrations);
    for (const peer of registered)
      stale += keysOf(superpeer, peer).filter((key) => !servesNow(peer, key, world)).length;
    return registered.length;
  });
  return {
    'live peers': livePeers(world).length,
    'orphaned peers': orphansIn(world).length,
    'dark peers': judged.dark.count,
    'stale entries': stale,
    'peers per superpeer mean': mean(loads),
    'peers per superpeer max': Math.max(0, ...loads),
  };
}

export function summary(run: RunSummary<SuperpeerTypes, JudgeState>): Readonly<Record<string, number>> {
  const { judged, world, sentByKind, before } = run;
  const rehoming = durationsSince(before.judged.rehoming, judged.rehoming);
  const searches = sum(SEARCHES, (kind) => run.countEnded(kind));
  const correct = sum(SEARCHES, (kind) => run.countEnded(kind, 'correct'));
  const perSearch = (kinds: readonly string[]) => ratio(countSent(kinds, sentByKind), searches);
  const handled = liveSuperpeers(world).map(([, superpeer]) => superpeer.handled);
  return {
    'success ratio': searches === 0 ? 1 : correct / searches,
    'messages per search': perSearch(kindsFor(MESSAGES, 'search')),
    'lookups per search': perSearch(['lookup']),
    'load mean': mean(handled),
    'load max': Math.max(0, ...handled),
    're-homing time mean': meanUs(rehoming),
    're-homing time max': rehoming.maxUs,
    're-homings': rehoming.count,
    'dark peers': judged.dark.count,
  };
}
