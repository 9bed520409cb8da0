/** What is measured in a run, with definitions. */
import type { MetricDefinition, RunSummary, World } from '../../../sim/protocol.ts';
import { durationsSince, meanUs } from '../../common/durations.ts';
import { countSent, ratio, sum } from '../../common/numbers.ts';
import { entriesOf } from '../../common/trie.ts';
import { processesWithRole } from '../../common/world.ts';
import type { SupernodeState } from '../state.ts';
import type { SupernodeTypes } from '../types.ts';
import { liveSupernodes, servesNow } from './ground-truth.ts';
import { type JudgeState, SEARCHES } from './state.ts';

export const METRICS: Readonly<Record<string, MetricDefinition>> = {
  'dead for': {
    unit: 'us',
    description: 'How long a node had been dead when an answer sent a client there.',
  },
  'registered nodes': {
    unit: 'nodes',
    description: 'Nodes that are registered with live supernodes.',
  },
  'indexed locations': { unit: 'locations', description: 'Locations in the indexes of live supernodes.' },
  'stale locations': { unit: 'locations', description: 'Indexed locations that do not serve the file.' },
  'searches in flight': {
    unit: 'searches',
    description: 'Searches of live supernodes that wait for the multicast group.',
  },
  'nodes removed': { unit: 'nodes', description: 'Removals of dead nodes from an index.' },
  'detection time mean': { unit: 'us', description: "From a node's death to its removal from an index: the mean." },
  'detection time max': {
    unit: 'us',
    description: "From a node's death to its removal from an index: the longest.",
    wholeRun: true,
  },
  'false removals': { unit: 'nodes', description: 'Live nodes that were removed as dead.' },
  'wrong locations': {
    unit: 'answers',
    description: 'Answers with a location that never had the resource.',
  },
  'found through the group': {
    unit: 'answers',
    description: 'Searches that found a resource through the multicast group.',
  },
  'malformed datagrams': {
    unit: 'messages',
    description: 'Datagrams that supernodes could not decode.',
    wholeRun: true,
  },
  'datagrams per search': {
    unit: 'messages',
    description: 'Datagrams sent to the group (20, 21 and 22), one for each receiver, for each search of a client.',
  },
};

export function gauges(world: World<SupernodeTypes>): Readonly<Record<string, number>> {
  const supernodes = liveSupernodes(world).map(([, state]) => state);
  const lists = supernodes.flatMap(({ index }) => entriesOf(index.byHolder).map(([, entries]) => entries));
  return {
    'registered nodes': lists.length,
    'indexed locations': sum(lists, (entries) => entries.length),
    'stale locations': lists.flat().filter(({ location, key }) => !servesNow(location, key, world)).length,
    'searches in flight': sum(supernodes, ({ searches }) => searches.length),
  };
}

export function summary(run: RunSummary<SupernodeTypes, JudgeState>): Readonly<Record<string, number>> {
  const { judged, world } = run;
  const before = run.before.judged;
  const detection = durationsSince(before.detection, judged.detection);
  const malformed = sum(processesWithRole(world, 'supernode'), ({ state }) => (state as SupernodeState).malformed);
  const searches = sum(SEARCHES, (kind) => run.countEnded(kind));
  return {
    'nodes removed': detection.count,
    'detection time mean': meanUs(detection),
    'detection time max': detection.maxUs,
    'false removals': judged.falseRemovals - before.falseRemovals,
    'wrong locations': judged.wrong.count - before.wrong.count,
    'found through the group': judged.foundByGroup - before.foundByGroup,
    'malformed datagrams': malformed,
    'datagrams per search': ratio(countSent(['wire'], run.sentByKind), searches),
  };
}
