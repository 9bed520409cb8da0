/** What has happened to a run, in terms of hosts, which are the same in all systems. */

import { maxOf } from '../../sim/base/collections.ts';
import { formatNumber } from '../../sim/base/format.ts';
import { BY_CHURN } from '../../sim/engine/observer.ts';
import { allProcesses, type Simulation } from '../../sim/index.ts';
import type { Firing } from '../../sim/observers/recovery/fault-log.ts';
import { findSide, type Split } from '../../sim/observers/recovery/splits.ts';
import { nameSide } from '../../sim/report/sides.ts';
import type { TimeWindow } from '../../sim/scenario/plan.ts';
import { describeClients, describeCrash } from './crashes.ts';
import { formatTime } from './format.ts';
import { stopsProcesses, type Track } from './track.ts';

export interface Faults {
  /** From the start of the first until the end of the last. Both are Infinity without a fault. */
  readonly window: TimeWindow;
  /** A name for that time. */
  readonly noun: '' | 'host down' | 'partition' | 'churn' | 'pause' | 'faults' | 'fault';
  readonly sentences: readonly string[];
  readonly firings: readonly Firing[];
  /** The crashes and pauses of all but churn. */
  readonly stops: readonly Firing[];
}

const MAX_SENTENCES = 3;

export function readFaults(track: Track, step: number, nowUs: number): Faults {
  const { simulation } = track;
  const all = track.listFirings(nowUs);
  const split = track.readings[step]?.split;
  const [churn, others] = [all.filter(isChurn), all.filter((firing) => !isChurn(firing))];
  const endUs = ({ ended }: Firing) => (ended !== null && ended.us <= nowUs ? ended.us : Infinity);
  const churnUs =
    churn.length === 0 ? [] : [Math.min(churn[0].began.us, ...simulation.plan.churn.map(({ fromUs }) => fromUs))];
  const shown = others.slice(0, others.length > MAX_SENTENCES ? MAX_SENTENCES - 1 : MAX_SENTENCES);
  const nouns = new Set(all.map((firing) => nameFault(firing, split)));
  return {
    window: {
      fromUs: Math.min(others[0]?.began.us ?? Infinity, ...churnUs),
      untilUs: churn.length > 0 || all.length === 0 ? Infinity : maxOf(others.map(endUs)),
    },
    noun: nouns.size > 1 ? 'faults' : ([...nouns][0] ?? ''),
    sentences: [
      ...churnUs.map((us) => `Since ${formatTime(us)}, peers come and go (churn).`),
      ...shown.flatMap((firing) => describeFault(firing, endUs(firing), split, track)),
      ...(others.length > shown.length ? [`Further faults: ${formatNumber(others.length - shown.length)}.`] : []),
    ],
    firings: all,
    stops: others.filter(({ kind }) => stopsProcesses(kind)),
  };
}

const isChurn = ({ fault }: Firing) => fault === BY_CHURN;
const begins = (firing: Firing, split: Split | undefined): split is Split =>
  firing.isOfNetwork && split?.sinceUs === firing.began.us;

function nameFault(firing: Firing, split: Split | undefined): Faults['noun'] {
  if (isChurn(firing)) return 'churn';
  if (firing.kind === 'crashHost') return 'host down';
  return begins(firing, split) ? 'partition' : firing.kind === 'pause' ? 'pause' : 'fault';
}

function describeFault(firing: Firing, endUs: number, split: Split | undefined, track: Track): readonly string[] {
  const { simulation } = track;
  const [from, until] = [formatTime(firing.began.us), endUs < Infinity ? formatTime(endUs) : null];
  if (begins(firing, split) && split.sides.length === 2 && !split.oneWay) {
    const [a, b] = listHostsBySide(split, simulation).map(
      ([first, ...others], side) => `side ${nameSide(side)} (${first}${others.length > 0 ? ` +${others.length}` : ''})`,
    );
    return [
      until === null
        ? `Since ${from}, a partition separates ${a} from ${b}.`
        : `From ${from} to ${until}, a partition cut ${a} from ${b}.`,
    ];
  }
  const { label } = simulation.faults[firing.fault];
  const began = firing.kind === 'crashHost' ? describeCrash(firing, track) : `At ${from}: ${label}.`;
  const needsEnd = until !== null && (firing.kind === 'crashHost' || firing.isEndedByAction);
  return [began, ...describeClients(firing, track), ...(needsEnd ? [`That ended at ${until}.`] : [])];
}

/** Sorted, for each side. */
function listHostsBySide(split: Split, simulation: Simulation): readonly (readonly string[])[] {
  const bySide = Map.groupBy(allProcesses(simulation.world), ({ address }) => findSide(split, address));
  return split.sides.map((_, side) => [...new Set(bySide.get(side)?.map(({ host }) => host))].sort());
}
