/** What a row says in words. Each sentence is a count or an event of that run. None ranks the runs, or speaks of other seeds. */

import { formatNumber, joinWithAnd } from '../../sim/base/format.ts';
import { formatDuration, SECOND } from '../../sim/base/time.ts';
import { OVERDUE } from '../../sim/contract/engine-verdicts.ts';
import { hasLedger } from '../../sim/contract/ledger.ts';
import type { Plan, Simulation } from '../../sim/index.ts';
import { findSide, type Split } from '../../sim/observers/recovery/splits.ts';
import { CLASS_NAMES, type EndedClass, type RequestCounts } from '../../sim/report/requests.ts';
import { groupServers } from './crashes.ts';
import { formatPercent, formatTime } from './format.ts';
import { wasOvertaken } from './strip.ts';
import { resultAt, type TrackedRequest } from './track.ts';

const OF_LEDGER: Readonly<Record<string, string>> = {
  denied: 'a false "no such file"',
  misdirected: 'it named a peer that was out of reach',
  superseded: 'it gave an old version',
  unpublished: 'it gave something that nobody had published',
  gone: 'not found, and the publisher was down',
  inconclusive: 'the search admitted it was incomplete',
  error: 'it reported an error',
};

/** After this long without a failure, a row says when its failures were. */
const QUIET_US = 10 * SECOND;
/** The share of the failures that "mostly" stands for. */
const BULK = 0.9;
const NOTABLE_SHARE = 0.05;

export function countRequests(requests: readonly TrackedRequest[], nowUs: number): RequestCounts {
  const counts = { correct: 0, wrong: 0, noResult: 0, unfinished: 0 };
  for (const request of requests) counts[resultAt(request, nowUs).class]++;
  return { ...counts, total: requests.length - counts.unfinished };
}

/** A sentence for each kind of failure. The most frequent kind of each class comes first, then the others. */
export function describeFailures(requests: readonly TrackedRequest[], nowUs: number, plan: Plan): readonly string[] {
  const failed = requests.filter((request) => isFailure(request, nowUs));
  const bySize = <T>(groups: Map<T, TrackedRequest[]>) => [...groups].sort(([, a], [, b]) => b.length - a.length);
  const byClass = bySize(Map.groupBy(failed, (request) => resultAt(request, nowUs).class)).map(([name, all]) =>
    bySize(Map.groupBy(all, (request) => explainKind(resultAt(request, nowUs).kind, request, plan))).flatMap(
      ([reason, { length }]) =>
        reason === null ? [] : `Why ${CLASS_NAMES[name]}${qualify(length / all.length)}: ${reason}.`,
    ),
  );
  return [...byClass.flatMap((each) => each.slice(0, 1)), ...byClass.flatMap((each) => each.slice(1))];
}

/** In words, because a count beside the row's percentages is read as one of them. */
function qualify(share: number): string {
  if (share === 1) return '';
  if (share > 0.5) return ', mostly';
  return share < 0.1 ? ', rarely' : ', partly';
}

function explainKind(kind: string | null, { startUs, dueUs, end }: TrackedRequest, { system }: Plan): string | null {
  const isByLedger = hasLedger(system);
  if (kind === OVERDUE || (isByLedger && kind === 'late')) return `timeout after ${formatDuration(dueUs - startUs)}`;
  if (kind === 'aborted') return 'the client crashed';
  return end?.cause ?? (isByLedger && kind !== null ? OF_LEDGER[kind] : undefined) ?? kind;
}

function isFailure(request: TrackedRequest, nowUs: number): boolean {
  const name = resultAt(request, nowUs).class;
  return name === 'wrong' || name === 'noResult';
}

/**
 * A flaw that was there before is not the fault's.
 * @returns as `standing` the failures that were at least half as frequent as in the row's period.
 */
export function describeEarlier(
  requests: readonly TrackedRequest[],
  faultUs: number,
  nowUs: number,
  later: RequestCounts,
) {
  const earlier =
    faultUs > nowUs ? [] : requests.filter((each) => each.startUs < faultUs && !wasOvertaken(each, faultUs));
  const counts = countRequests(earlier, nowUs);
  const failures = (['wrong', 'noResult'] as const).filter((name) => counts[name] > 0);
  const isStanding = (name: EndedClass) => 2 * counts[name] * later.total >= later[name] * counts.total;
  const share = (name: EndedClass) => `${formatPercent(counts[name], counts.total)} ${CLASS_NAMES[name]}`;
  return {
    standing: failures.filter(isStanding).map((name) => {
      const ageUs = findAgeLimit(earlier, name, nowUs);
      const which = ageUs === null ? '' : `, all for files under ${formatDuration(ageUs)} old`;
      return `Already ${share(name)} before the fault${which}.`;
    }),
    others: failures.filter((name) => !isStanding(name)).map((name) => `Before the fault: ${share(name)}.`),
  };
}

/** The age of a file, in whole seconds, up to which these failures occurred. Null unless most requests were for older files. */
function findAgeLimit(requests: readonly TrackedRequest[], name: EndedClass, nowUs: number): number | null {
  const failed = requests.filter((request) => resultAt(request, nowUs).class === name);
  const oldestUs = failed.reduce((us, { fileAgeUs = Infinity }) => Math.max(us, fileAgeUs), 0);
  const limitUs = roundUpToSecond(oldestUs);
  const older = requests.filter(({ fileAgeUs = 0 }) => fileAgeUs >= limitUs);
  return 2 * older.length > requests.length ? limitUs : null;
}

/**
 * When the requests since the fault have failed. It says nothing about repairs: only about what clients got.
 * One late failure must not make a short outage look long.
 */
export function describeOutage(requests: readonly TrackedRequest[], faultUs: number, nowUs: number): readonly string[] {
  const since = requests.filter(({ startUs }) => startUs >= faultUs);
  const failed = since.filter((request) => isFailure(request, nowUs));
  const last = failed.at(-1);
  if (last === undefined) return [];
  const later = since.slice(since.lastIndexOf(last) + 1);
  const open = later.find((request) => resultAt(request, nowUs).class === 'unfinished') ?? later.at(-1) ?? last;
  if (open.startUs - last.startUs < QUIET_US)
    return last.startUs - faultUs < QUIET_US
      ? []
      : [`Still failing at ${formatTime(last.startUs - (last.startUs % SECOND))}.`];
  const [mostUs, allUs] = [failed[Math.ceil(BULK * failed.length) - 1], last].map(({ startUs }) =>
    roundUpToSecond(startUs - faultUs),
  );
  return allUs < 2 * mostUs
    ? [`Failed only in the first ${formatDuration(allUs)}.`]
    : [`Failed mostly in the first ${formatDuration(mostUs)}.`];
}

const roundUpToSecond = (us: number) => (Math.floor(us / SECOND) + 1) * SECOND;

/** These results are correct, but do not show that the system could serve a file. */
export function describeNotStored(requests: readonly TrackedRequest[], nowUs: number): readonly string[] {
  const { length } = requests.filter(({ end }) => end?.isNotStored && end.us <= nowUs);
  const isNotable = length > 0 && length >= NOTABLE_SHARE * requests.length;
  return isNotable ? [`${formatNumber(length)} correct: "no such file", and it had not been stored.`] : [];
}

/** The lowest and the highest share of failed requests, as `44–67%`. Null if a run has no such requests. */
export function formatRange(all: readonly Pick<RequestCounts, 'correct' | 'total'>[]): string | null {
  if (all.some(({ total }) => total === 0)) return null;
  const sorted = all.toSorted((a, b) => b.correct / b.total - a.correct / a.total);
  const ends = [sorted[0], sorted[sorted.length - 1]].map(({ correct, total }) =>
    formatPercent(total - correct, total),
  );
  return ends[0] === ends[1] ? ends[0] : `${ends[0].slice(0, -1)}–${ends[1]}`;
}

/** The kinds of servers that only one side has. */
export function describeServers(split: Split, names: readonly string[], simulation: Simulation): readonly string[] {
  const byRole = groupServers(simulation);
  return names.flatMap((name, side) => {
    const roles = [...byRole].filter(([, all]) => all.every(({ address }) => findSide(split, address) === side));
    return roles.length === 0 ? [] : `Only ${name} has its ${joinWithAnd(roles.map(([role]) => role))}.`;
  });
}
