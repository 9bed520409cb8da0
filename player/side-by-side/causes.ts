/**
 * Why the requests of a row have failed. A verdict is only the symptom, so the ledger's failures are told with
 * what hindered the system at their time. No fault is blamed for a kind that was about as frequent before it.
 */
import { maxOf } from '../../sim/base/collections.ts';
import { formatDuration, SECOND } from '../../sim/base/time.ts';
import { OVERDUE } from '../../sim/contract/engine-verdicts.ts';
import { hasLedger } from '../../sim/contract/ledger.ts';
import type { Firing } from '../../sim/observers/recovery/fault-log.ts';
import { CLASS_NAMES } from '../../sim/report/requests.ts';
import { countVictims } from './crashes.ts';
import { findEndUs, isFailure, type Moment } from './facts.ts';
import { wasOvertaken } from './strip.ts';
import { resultAt, type TrackedRequest } from './track.ts';

/** These verdicts name their cause. */
const CAUSES: Readonly<Record<string, string>> = {
  misdirected: 'it had not noticed that the holder was out of reach',
  superseded: 'a new version had not replaced the old one',
  unpublished: 'it gave something that nobody had published',
  gone: 'the publisher was away, and no copy was found',
  aborted: 'the client crashed',
};

const SYMPTOMS: Readonly<Record<string, string>> = {
  denied: 'a false "no such file"',
  unstored: 'publishing the file had failed, or was under way',
  inconclusive: 'the search admitted it was incomplete',
  error: 'it reported an error',
};

const IN_PARTITION: Readonly<Record<string, string>> = {
  denied: 'it said "no such file" for files across the partition',
  inconclusive: 'it admitted that it could not search the other side',
};

/** A sentence for each cause of a wrong result or of no result, the most frequent first. */
export function describeCauses(counted: readonly TrackedRequest[], moment: Moment): readonly string[] {
  const { nowUs } = moment;
  const failed = counted.filter((request) => isFailure(request, nowUs));
  const byKind = Map.groupBy(failed, (request) => resultAt(request, nowUs).kind ?? '');
  const reasons = new Map([...byKind].map(([kind, same]) => [kind, createExplainer(kind, same, counted, moment)]));
  const causes = [...Map.groupBy(failed, (request) => resultAt(request, nowUs).class)].flatMap(([name, all]) =>
    [...Map.groupBy(all, (request) => reasons.get(resultAt(request, nowUs).kind ?? '')?.(request))].flatMap(
      ([reason, { length }]) =>
        reason ? { length, text: `Why ${CLASS_NAMES[name]}${qualify(length / all.length)}: ${reason}.` } : [],
    ),
  );
  return causes.sort((a, b) => b.length - a.length).map(({ text }) => text);
}

/** In words, because a count beside the row's percentages is read as one of them. */
function qualify(share: number): string {
  if (share === 1) return '';
  if (share > 0.5) return ', mostly';
  return share < 0.1 ? ', rarely' : ', partly';
}

/** @param same the failures of this kind among the counted requests. */
function createExplainer(
  kind: string,
  same: readonly TrackedRequest[],
  counted: readonly TrackedRequest[],
  moment: Moment,
) {
  const isByLedger = hasLedger(moment.plan.system);
  const isTimeout = kind === OVERDUE || (isByLedger && kind === 'late');
  const nameSymptom = ({ startUs, dueUs, end }: TrackedRequest) =>
    isTimeout
      ? `timeout after ${formatDuration(dueUs - startUs)}`
      : (end?.cause ?? ((isByLedger && SYMPTOMS[kind]) || kind));
  if (Object.hasOwn(CAUSES, kind) && (isByLedger || kind === 'aborted')) return () => CAUSES[kind];
  if (!isByLedger) return nameSymptom;
  const faultUs = moment.faults.window.fromUs;
  const isCalm = faultUs === Infinity;
  const earlier = moment.requests.filter((each) => !isCalm && each.startUs < faultUs && !wasOvertaken(each, faultUs));
  const before = earlier.filter((request) => resultAt(request, moment.nowUs).kind === kind).length;
  const growth = (same.length * earlier.length) / (before * counted.length);
  const ageUs = kind === 'denied' && (before > 0 || isCalm) ? findAgeLimit(same, counted) : null;
  const trend = isCalm ? '' : growth <= 1.25 ? ', as before the fault' : ', more often than before';
  if (ageUs !== null) return () => `files under ${formatDuration(ageUs)} old had not spread${trend}`;
  if (growth <= 2) return kind === 'denied' ? () => SYMPTOMS.denied + trend : nameSymptom;
  const findHindrance = listHindrances(kind, moment);
  return (request: TrackedRequest) =>
    (request.end?.hadFalseAlarm && !isTimeout ? 'live peers were declared dead' : findHindrance(request)) ??
    nameSymptom(request);
}

/** The age of a file, in whole seconds, up to which these requests failed. Null unless most were for older files. */
function findAgeLimit(failed: readonly TrackedRequest[], all: readonly TrackedRequest[]): number | null {
  const oldestUs = maxOf(failed.map(({ fileAgeUs = Infinity }) => fileAgeUs));
  const limitUs = (Math.floor(oldestUs / SECOND) + 1) * SECOND;
  return 2 * all.filter(({ fileAgeUs = 0 }) => fileAgeUs >= limitUs).length > all.length ? limitUs : null;
}

/** The first of these that was there while a request was under way. The most direct ones come first. */
function listHindrances(kind: string, { track, faults, nowUs }: Moment) {
  const { observers } = track.simulation;
  const during = ({ began, ended }: Firing, text: string) => [began.us, ended?.us ?? Infinity, text] as const;
  const stops = faults.stops.map((stop) => ({ stop, ...countVictims(stop, track) }));
  const links = faults.firings.filter(({ kind }) => kind === 'degrade');
  const all = [
    ...observers.splits.list.map(
      ({ sinceUs, untilUs }) =>
        [sinceUs, untilUs ?? Infinity, IN_PARTITION[kind] ?? 'it needed a process across the partition'] as const,
    ),
    ...stops.flatMap(({ stop, text, areServers }) => (areServers ? [during(stop, `it was without ${text}`)] : [])),
    ...links.map((firing) => during(firing, 'its messages did not arrive in time')),
  ];
  return (request: TrackedRequest) =>
    all.find(([fromUs, untilUs]) => fromUs <= Math.min(findEndUs(request), nowUs) && request.startUs < untilUs)?.[2];
}
