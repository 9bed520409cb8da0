/** What is measured in a run, with definitions. */
import { kindsFor, type MetricDefinition, type RunSummary } from '../../../sim/protocol.ts';
import { durationsSince, meanUs } from '../../common/durations.ts';
import { countSent, mean, ratio, sum } from '../../common/numbers.ts';
import { entriesOf, forEach } from '../../common/trie.ts';
import { liveProcesses } from '../../common/world.ts';
import { MESSAGES } from '../messages.ts';
import type { GossipTypes, GossipWorld } from '../types.ts';
import { ACCURACY_METRICS, accuracy, pushSumRounds } from './accuracy.ts';
import { holdersByIndex, reachedAfterUs, type VersionRecord } from './ground-truth.ts';
import { at, toArray } from './sequence.ts';
import type { JudgeState } from './state.ts';

/** How many versions an entry is behind its origin's newest. */
const STALENESS = ['entries fresh', 'entries 1 behind', 'entries 2 behind', 'entries 3 or more behind'] as const;

export const METRICS: Readonly<Record<string, MetricDefinition>> = {
  // Measures of answers.
  'versions behind': {
    unit: 'versions',
    description:
      'How many versions an answer was behind: the metadata that it used against the newest of its origin. The largest difference counts.',
  },
  'answer age': {
    unit: 'us',
    description: "Age of the oldest metadata that an answer used, without the peer's own.",
  },
  'ghost holders': {
    unit: 'peers',
    description: 'Peers that an answer names although they are dead or do not have the file.',
  },
  'missing holders': { unit: 'peers', description: 'Live peers that have the file, but are missing in the answer.' },
  'ghost members': { unit: 'peers', description: 'Dead peers in a member list.' },
  'missing members': { unit: 'peers', description: 'Live peers that are missing in a member list.' },

  // Gauges.
  coverage: {
    unit: 'ratio',
    description:
      "Share of the live peers that hold an origin's newest version, the origin included; mean over the live origins. With a single update this is the S-curve.",
  },
  'infective peers': { unit: 'peers', description: 'Live peers that spread a hot rumor.' },
  [STALENESS[0]]: {
    unit: 'ratio',
    description:
      'Share of the pairs of a live peer and another live origin in which the peer holds the newest version.',
  },
  [STALENESS[1]]: { unit: 'ratio', description: 'Share of the same pairs in which the peer is one version behind.' },
  [STALENESS[2]]: { unit: 'ratio', description: 'Share of the same pairs in which the peer is two versions behind.' },
  [STALENESS[3]]: {
    unit: 'ratio',
    description: 'Share of the same pairs in which the peer is three or more versions behind.',
  },
  'entries missing': { unit: 'ratio', description: 'Share of the same pairs in which the peer holds no version.' },
  'dead entries': { unit: 'entries', description: 'Entries of dead origins in the stores of live peers.' },
  'bytes sent': {
    unit: 'bytes',
    description: 'Bytes that peers have sent, IP and UDP headers included.',
  },
  'suspected living': { unit: 'pairs', description: 'Pairs of live peers in which the first suspects the second.' },
  ...ACCURACY_METRICS,

  // Summary.
  updates: { unit: 'versions', description: 'Versions that all origins have made.' },
  residue: {
    unit: 'ratio',
    description:
      'Share of the peers that an update never reached (s in Demers et al. 1987). Peers that were live when it was made count; a later update counts as the same. Mean over the updates that had enough time to spread, or over all if none had.',
  },
  'traffic per site': {
    unit: 'messages',
    description: 'Messages with metadata, for each peer and update (m in Demers et al. 1987).',
  },
  t_ave: {
    unit: 'us',
    description:
      'Time from an update to its arrival at a peer: mean over the peers that it reached, then over all updates.',
  },
  t_last: {
    unit: 'us',
    description:
      'Time from an update to its arrival at the last peer that it reached: mean over the updates that reached another peer.',
  },
  't_ave in rounds': { unit: 'rounds', description: 't_ave in periods t2.' },
  't_last in rounds': { unit: 'rounds', description: 't_last in periods t2.' },
  ...timesTo(50),
  ...timesTo(99),
  ...timesTo(100),
  'entry messages': { unit: 'messages', description: 'Messages with metadata that were sent.' },
  'redundant messages': {
    unit: 'messages',
    description: 'Received messages with metadata from which the receiver learned nothing.',
    wholeRun: true,
  },
  redundancy: {
    unit: 'ratio',
    description: 'Share of the received messages with metadata that were redundant.',
    wholeRun: true,
  },
  'send rate': { unit: 'B/s', description: 'Bytes that a live peer sends in a second.' },
  'messages per read': {
    unit: 'messages',
    description: 'Messages of quorum reads, for each listing that ended.',
  },
  flickers: { unit: 'entries', description: 'How often a peer learned an expired version again (the flicker).' },
  detections: { unit: 'pairs', description: 'Suspicions of dead peers.' },
  'mean detection time': detectionTime('mean'),
  'shortest detection time': { ...detectionTime('shortest'), wholeRun: true },
  'longest detection time': { ...detectionTime('longest'), wholeRun: true },
  'false suspicions': { unit: 'pairs', description: 'Suspicions of live peers.' },
  'false suspicion rate': { unit: '1/s', description: 'False suspicions of a live peer in a second.' },
  'mean mistake time': {
    unit: 'us',
    description: 'How long a false suspicion lasts: the mean over those that have ended.',
  },
};

function detectionTime(statistic: string): MetricDefinition {
  return { unit: 'us', description: `Time from a peer's end until another peer suspects it: the ${statistic}.` };
}

function timesTo(percent: number): Readonly<Record<string, MetricDefinition>> {
  const what = `from an update until ${percent} % of the live peers held it or a later one; mean over the updates that got that far`;
  return {
    [`time to ${percent}%`]: { unit: 'us', description: `Time ${what}.` },
    [`rounds to ${percent}%`]: {
      unit: 'rounds',
      description: `Periods t2 ${what}.`,
    },
    [`reached ${percent}%`]: {
      unit: 'ratio',
      description: `Share of the updates that reached ${percent} % of the live peers.`,
    },
  };
}

export function gauges(world: GossipWorld, judged: JudgeState): Readonly<Record<string, number>> {
  let covered = 0;
  let origins = 0;
  let deadEntries = 0;
  // Holders, by how many versions they are behind.
  const pairs = STALENESS.map(() => 0);
  forEach(judged.origins, (truth, origin) => {
    if (!world.alive(Number(origin))) {
      deadEntries += at(truth.made, 0).reached;
      return;
    }
    origins++;
    covered += at(truth.made, truth.made.length - 1).reached / judged.live;
    const holders = holdersByIndex(truth);
    for (let i = 0; i < holders.length; i++) pairs[Math.min(holders.length - 1 - i, pairs.length - 1)] += holders[i];
  });
  const all = origins * (judged.live - 1);
  const peers = liveProcesses(world);
  return {
    coverage: ratio(covered, origins),
    ...Object.fromEntries(STALENESS.map((name, behind) => [name, ratio(pairs[behind], all)])),
    'entries missing': ratio(all - sum(pairs, (n) => n), all),
    'dead entries': deadEntries,
    'bytes sent': judged.bytesOfThePast + sum(peers, ({ state }) => state.bytesSent),
    'infective peers': peers.filter(({ state }) => state.hot.length > 0).length,
    'suspected living': sum(peers, ({ state }) => state.suspects.filter(({ origin }) => world.alive(origin)).length),
    ...accuracy(world),
  };
}

export function summary(run: RunSummary<GossipTypes, JudgeState>): Readonly<Record<string, number>> {
  const { world, judged, sentByKind, processUpUs, before, measuredFromUs } = run;
  const versions = entriesOf(judged.origins).flatMap(([, truth]) => toArray(truth.made));
  const made = versions.filter(({ madeAtUs }) => madeAtUs >= measuredFromUs);
  const entryMessages = countSent(kindsFor(MESSAGES, 'metadata'), sentByKind);
  const reads = countSent(kindsFor(MESSAGES, 'quorum reads'), sentByKind);
  const peers = liveProcesses(world);
  const bytes = judged.bytesOfThePast + sum(peers, ({ state }) => state.bytesSent);
  const receipts = judged.receiptsOfThePast + sum(peers, ({ state }) => state.receipts);
  const redundant = receipts - judged.usefulMessages;
  const detections = durationsSince(before.judged.detections, judged.detections);
  const falseSuspicions = judged.falseSuspicions - before.judged.falseSuspicions;
  return {
    updates: made.length,
    ...spreading(made, world),
    'traffic per site': ratio(entryMessages, world.size * made.length),
    'entry messages': entryMessages,
    'redundant messages': redundant,
    redundancy: ratio(redundant, receipts),
    'send rate': ratio((bytes - (before.gauges['bytes sent'] ?? 0)) * 1_000_000, processUpUs),
    ...pushSumRounds(run),
    ...(reads === 0 ? {} : { 'messages per read': ratio(reads, run.countEnded('filesOf')) }),
    flickers: judged.flickers.count - before.judged.flickers.count,
    detections: detections.count,
    'mean detection time': meanUs(detections),
    'shortest detection time': detections.minUs,
    'longest detection time': detections.maxUs,
    'false suspicions': falseSuspicions,
    'false suspicion rate': ratio(falseSuspicions * 1_000_000, processUpUs),
    'mean mistake time': meanUs(durationsSince(before.judged.mistakes, judged.mistakes)),
  };
}

function spreading(made: readonly VersionRecord[], world: GossipWorld): Readonly<Record<string, number>> {
  const { t2Us } = world.config;
  const arrived = made.filter(({ arrivals }) => arrivals > 0);
  const averageUs = mean(arrived.map(({ delaySumUs, arrivals }) => delaySumUs / arrivals));
  const lastUs = mean(arrived.map(({ lastDelayUs }) => lastDelayUs));
  const numbers: Record<string, number> = {
    residue: residue(made, world),
    t_ave: averageUs,
    t_last: lastUs,
    't_ave in rounds': averageUs / t2Us,
    't_last in rounds': lastUs / t2Us,
  };
  for (const percent of [50, 99, 100]) {
    const times = made.map((one) => reachedAfterUs(one, percent)).filter((us) => us !== undefined);
    numbers[`reached ${percent}%`] = ratio(times.length, made.length);
    if (made.length === 0) continue;
    const timeUs = times.length === 0 ? Infinity : mean(times);
    numbers[`time to ${percent}%`] = timeUs;
    numbers[`rounds to ${percent}%`] = timeUs / t2Us;
  }
  return numbers;
}

function residue(made: readonly VersionRecord[], world: GossipWorld): number {
  const old = made.filter(({ madeAtUs }) => madeAtUs <= world.nowUs - world.config.spreadBoundUs);
  return mean((old.length > 0 ? old : made).map(({ arrivals, liveThen }) => 1 - ratio(arrivals + 1, liveThen)));
}
