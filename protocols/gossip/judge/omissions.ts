/**
 * What some metrics leave out by definition. Correct protocols have such cases too, as when a rumor
 * dies out. So these metrics keep their values, and a warning names the rest.
 */
import { counted, formatNumber, type RunSummary, type Symptom } from '../../../sim/protocol.ts';
import { MAX_LEFT_OUT } from '../../common/durations.ts';
import { entriesOf, get } from '../../common/trie.ts';
import type { GossipTypes } from '../types.ts';
import { shareStopped } from './accuracy.ts';
import { EMPTY_HISTORY, reachedAfterUs } from './ground-truth.ts';
import { at } from './sequence.ts';
import type { JudgeState } from './state.ts';
import { isSpreading, listJudgedUpdates } from './updates.ts';

type Run = RunSummary<GossipTypes, JudgeState>;

const PERCENTS = [50, 90, 99, 100];
const nameTimesTo = (percent: number) => [`time to ${percent}%`, `rounds to ${percent}%`];

export function listOmissions(run: Run): readonly Symptom[] {
  return [
    ...findDeadUpdates(run),
    ...findLaterRumors(run),
    ...findExtinction(run),
    ...findExpired(run),
    ...findUnstopped(run),
    ...findDeadEntries(run),
  ];
}

function findDeadUpdates(run: Run): readonly Symptom[] {
  const updates = listJudgedUpdates(run);
  return PERCENTS.flatMap((percent) => {
    const short = updates.filter((update) => reachedAfterUs(update, percent) === undefined);
    const dead = short.filter((update) => !isSpreading(update, run)).length;
    if (short.length === updates.length || dead <= MAX_LEFT_OUT * updates.length) return [];
    return {
      subject: `time to ${percent}%`,
      evidence: `The time to ${percent}% leaves out ${formatNumber(dead)} of ${counted(updates.length, 'update')}, which died out before.`,
      remedy: `Measure "reached ${percent}%" too.`,
      metrics: nameTimesTo(percent),
    };
  });
}

/** Each version is a new rumor, and makes up for the earlier ones. Their residue is far below that of a textbook. */
function findLaterRumors({ world: { config }, judged }: Run): readonly Symptom[] {
  if (config.strategy !== 'rumor' || config.t1Us === null) return [];
  if (entriesOf(judged.origins).every(([, { made }]) => made.length <= 1)) return [];
  const evidence = 'The residue leaves out the peers that missed a rumor, but got a later update of its origin.';
  // A sentence, because these settings repair nothing: they make another experiment.
  const remedy = 'To measure single rumors, set config.updates=once and config.maxAge=1h.';
  return [{ subject: 'residue', evidence, remedy, metrics: ['residue'] }];
}

function findExtinction({ judged }: Run): readonly Symptom[] {
  const evidence = 'All peers have stopped. An update counts as complete when the last peer that lacks it stops.';
  const metrics = PERCENTS.flatMap((percent) => [...nameTimesTo(percent), `reached ${percent}%`]);
  return judged.live === 0 ? [{ subject: 'no peer', evidence, metrics }] : [];
}

/** If expiry has taken most cases from the failure detector, its metrics have no value, and need no warning. */
function findExpired({ judged: { expired, detections, falseSuspicions } }: Run): readonly Symptom[] {
  const warn = (subject: string, missed: number, seen: number, metrics: readonly string[]) => {
    if (missed === 0 || missed > seen) return [];
    const evidence = `The metrics leave out ${formatNumber(missed)} of ${formatNumber(missed + seen)} ${subject}, because config.expiry deleted the entry first.`;
    return [{ subject, evidence, remedy: 'Make config.expiry longer.', metrics: [subject, ...metrics] }];
  };
  return [
    ...warn('detections', expired.detections, detections.count, ['mean detection time', 'longest detection time']),
    ...warn('false suspicions', expired.falseSuspicions, falseSuspicions, ['false suspicion rate']),
  ];
}

function findUnstopped(run: Run): readonly Symptom[] {
  const stopped = shareStopped(run);
  if (!stopped || stopped >= 1 - MAX_LEFT_OUT) return [];
  const subject = 'rounds until the last stop';
  const evidence = `"${subject}" leaves out ${counted(Math.round((1 - stopped) * run.judged.live), 'peer')} that never stopped.`;
  return [{ subject, evidence, remedy: 'Measure "stopped peers" too.', metrics: [subject] }];
}

/** A crash leaves the live peers up to date, so even a system that never forgets a dead peer converges at once. */
function findDeadEntries({ judged, holdsSinceUs, lastDisturbanceUs }: Run): readonly Symptom[] {
  const isLeftOut = entriesOf(judged.endedAtUs).some(([peer, endedAtUs]) => {
    const { made } = get(judged.origins, peer) ?? EMPTY_HISTORY;
    return made.length > 0 && (endedAtUs === lastDisturbanceUs || at(made, 0).reached > 0);
  });
  if (!isLeftOut || judged.live === 0 || holdsSinceUs['all up to date'] == null) return [];
  const subject = 'convergence time';
  const evidence = `"${subject}" covers only the live peers. It does not wait until they have forgotten the dead ones.`;
  return [{ subject, evidence, remedy: 'Measure "dead entries" too.', metrics: [subject] }];
}
