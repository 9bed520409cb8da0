/** The metrics of how updates spread: how far, how fast, and with how many messages. */
import { type GaugeSample, type MetricSpec, memoize, type RunSummary } from '../../../sim/protocol.ts';
import { addDuration, meanWaitUs, NO_DURATIONS } from '../../common/durations.ts';
import { mean, ratio, sum } from '../../common/numbers.ts';
import { entriesOf } from '../../common/trie.ts';
import type { GossipConfig } from '../setup/config.ts';
import type { GossipTypes } from '../types.ts';
import { reachedAfterUs, type VersionRecord } from './ground-truth.ts';
import { residue } from './residue.ts';
import { IN_ROUNDS } from './rounds.ts';
import { at } from './sequence.ts';
import type { JudgeState } from './state.ts';
import {
  describeSpread,
  findLastDeadlineUs,
  hadReceiver,
  isSpreading,
  listCausesUs,
  listJudgedUpdates,
  listUpdates,
  shareSpreading,
} from './updates.ts';

type Metric = MetricSpec<GossipTypes, JudgeState>;
type Sample = GaugeSample<GossipTypes, JudgeState>;
type Run = RunSummary<GossipTypes, JudgeState>;

const pendingShare = 'updates spreading';

export const SPREAD_METRICS: Readonly<Record<string, Metric>> = {
  'last update coverage': {
    unit: 'ratio',
    description:
      'Share of the live peers that one update has reached: the last version with other files than the version before. Without such a change, the first version of the only origin.',
    gauge: (sample) => measureLastUpdate(sample, ({ reached }) => ratio(reached, sample.judged.live)),
  },

  // Summary.
  updates: {
    unit: 'versions',
    description: 'Versions published by all origins.',
    summary: (run) => listUpdates(run).length,
    describe: describeSpread,
  },
  [pendingShare]: {
    unit: 'ratio',
    description: 'Share of the updates that may still reach more peers at the end of the run.',
    pendingShare,
    summary: shareSpreading,
    awaitedUntilUs: findLastDeadlineUs,
  },
  residue: {
    unit: 'ratio',
    description:
      'Share of the peers that got neither an update nor a later one (with `updates: once`, s in Demers et al. 1987). Only peers that have stayed up since it was made count. Mean over the updates that had enough time to spread; in a window or a short run, also over those that no longer spread.',
    isHeadline: ({ strategy, pushSum }: GossipConfig) => strategy === 'rumor' && pushSum.everyUs === null,
    pendingShare,
    ifMissing: 'it needs an update that has reached a peer that stayed up',
    summary: residue,
  },
  'traffic per site': {
    unit: 'messages',
    displayUnit: 'messages per update',
    description:
      'Messages with metadata, per live peer and update (m in Demers et al. 1987). A message counts in the window of the update that it spreads.',
    pendingShare,
    traffic: { purpose: 'metadata', listCausesUs },
    dependsOn: [
      {
        name: 'updates (a divisor of "traffic per site")',
        setBy: ['duration', 'measure'],
        read: (run: Run) => listUpdates(run).length,
      },
    ],
    summary: (run) =>
      ratio(
        run.causedMessages ?? Number.NaN,
        sum(listUpdates(run), ({ liveThen }) => liveThen),
      ),
  },
  t_ave: {
    unit: 'us',
    description:
      'Time from an update to its arrival at a peer: mean over the peers that it reached, then over all updates.',
    pendingShare,
    summary: meanDelayUs,
  },
  t_last: {
    unit: 'us',
    description:
      'Time from an update to its arrival at the last peer that it reached: mean over the updates that reached another peer.',
    pendingShare,
    summary: lastDelayUs,
  },
  't_ave in rounds': {
    ...IN_ROUNDS,
    description: 't_ave in periods t2.',
    pendingShare,
    summary: (run) => meanDelayUs(run) / run.world.config.t2Us,
  },
  't_last in rounds': {
    ...IN_ROUNDS,
    description: 't_last in periods t2.',
    pendingShare,
    summary: (run) => lastDelayUs(run) / run.world.config.t2Us,
  },
  ...timesTo(50),
  ...timesTo(90),
  ...timesTo(99),
  ...timesTo(100),
  'last update time to 90%': {
    unit: 'us',
    description: 'Time until 90 % of the live peers held the update of `last update coverage`.',
    wholeRun: true,
    summary: (run) => measureLastUpdate(run, (update) => reachedAfterUs(update, 90) ?? Infinity),
  },
};

/** Undefined if no single update stands out. Periodic versions with the same files do not. */
function measureLastUpdate({ judged }: Sample, measure: (update: VersionRecord) => number): number | undefined {
  const origins = entriesOf(judged.origins);
  let last: VersionRecord | undefined;
  for (const [, { made, firstWithNames }] of origins) {
    if (firstWithNames === 0 && origins.length > 1) continue;
    const update = at(made, firstWithNames);
    if (last === undefined || update.madeAtUs > last.madeAtUs) last = update;
  }
  return last && (hadReceiver(last) ? measure(last) : Number.NaN);
}

const arrivedUpdates = memoize((run: Run) => listJudgedUpdates(run).filter(({ arrivals }) => arrivals > 0));

function meanDelayUs(run: Run): number {
  return mean(arrivedUpdates(run).map(({ delaySumUs, arrivals }) => delaySumUs / arrivals));
}

function lastDelayUs(run: Run): number {
  return mean(arrivedUpdates(run).map((update) => update.lastDelayUs));
}

function timesTo(percent: number): Readonly<Record<string, Metric>> {
  const what = `from an update until ${percent} % of the live peers held it or a later one; mean over the updates that got that far, censored if others are overdue`;
  const timesUs = memoize((run: Run) =>
    listJudgedUpdates(run).flatMap((update) => reachedAfterUs(update, percent) ?? []),
  );
  const meanTime = (run: Run, unitUs: number) => {
    if (listUpdates(run).length === 0) return undefined;
    if (listJudgedUpdates(run).length === 0) return Number.NaN;
    if (timesUs(run).length === 0) return Infinity;
    // An update that has died, as a rumor or with its holders, waits no longer. `omissions.ts` counts it.
    const open = listJudgedUpdates(run)
      .filter((update) => reachedAfterUs(update, percent) === undefined && isSpreading(update, run))
      .map(({ madeAtUs }) => ({ sinceUs: madeAtUs }));
    return meanWaitUs({ ended: timesUs(run).reduce(addDuration, NO_DURATIONS), open }, run.world) / unitUs;
  };
  const ifUnended = `updates did not get that far; "reached ${percent}%" has the share that did`;
  return {
    [`time to ${percent}%`]: {
      unit: 'us',
      description: `Time ${what}.`,
      pendingShare,
      ifUnended,
      summary: (run) => meanTime(run, 1),
    },
    [`rounds to ${percent}%`]: {
      ...IN_ROUNDS,
      description: `Periods t2 ${what}.`,
      pendingShare,
      ifUnended,
      summary: (run) => meanTime(run, run.world.config.t2Us),
    },
    [`reached ${percent}%`]: {
      unit: 'ratio',
      description: `Share of the updates that reached ${percent} % of the live peers.`,
      pendingShare,
      summary: (run) => ratio(timesUs(run).length, listJudgedUpdates(run).length),
    },
  };
}
