/** What a row says in words. Each sentence is a count or an event of that run. None ranks the runs, or speaks of other seeds. */

import { capitalize, formatNumber } from '../../sim/base/format.ts';
import { formatDuration, SECOND } from '../../sim/base/time.ts';
import { OVERDUE } from '../../sim/contract/engine-verdicts.ts';
import { hasLedger } from '../../sim/contract/ledger.ts';
import type { Plan, Simulation } from '../../sim/index.ts';
import { findSide, type Split } from '../../sim/observers/recovery/splits.ts';
import { CLASS_NAMES, type EndedClass, type RequestCounts } from '../../sim/report/requests.ts';
import { groupServers } from './faults.ts';
import { formatList, formatPercent, formatTime } from './format.ts';
import type { VariedRun } from './runs.ts';
import { wasOvertaken } from './strip.ts';
import { resultAt, type TrackedRequest } from './track.ts';

const OF_LEDGER: Readonly<Record<string, string>> = {
  denied: 'a false "no such file"',
  misdirected: 'it named a peer that was out of reach',
  superseded: 'it gave an old version',
  unpublished: 'it gave something that nobody had published',
  gone: 'not found, and the publisher was down',
  inconclusive: 'it admitted that its search was incomplete',
  error: 'it reported an error',
};

/** After this long without a failure, a row says when its last one was. */
const QUIET_US = 10 * SECOND;
const NOTABLE_SHARE = 0.05;

export function countRequests(requests: readonly TrackedRequest[], nowUs: number): RequestCounts {
  const counts = { correct: 0, wrong: 0, noResult: 0, unfinished: 0 };
  for (const request of requests) counts[resultAt(request, nowUs).class]++;
  return { ...counts, total: requests.length - counts.unfinished };
}

/** A sentence for each kind of failure, the most frequent first. */
export function describeFailures(requests: readonly TrackedRequest[], nowUs: number, plan: Plan): readonly string[] {
  const counts = countRequests(requests, nowUs);
  const failed = requests.filter((request) => isFailure(request, nowUs));
  const byReason = Map.groupBy(failed, (request) => {
    const result = resultAt(request, nowUs);
    const reason = explainKind(result.kind, request, plan);
    return `${CLASS_NAMES[result.class]}${reason === null ? '' : `: ${reason}`}.`;
  });
  return [...byReason]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([text, own]) => {
      const all = counts[resultAt(own[0], nowUs).class];
      return `${formatNumber(own.length)}${own.length < all ? ` of the ${formatNumber(all)}` : ''} ${text}`;
    });
}

function explainKind(kind: string | null, { startUs, dueUs, end }: TrackedRequest, { system }: Plan): string | null {
  const isByLedger = hasLedger(system);
  if (kind === OVERDUE || (isByLedger && kind === 'late'))
    return `no response within ${formatDuration(dueUs - startUs)}`;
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
    standing: failures.filter(isStanding).map((name) => `Already ${share(name)} before the fault.`),
    others: failures.filter((name) => !isStanding(name)).map((name) => `Before the fault: ${share(name)}.`),
  };
}

/** It says nothing about repairs: only about what clients got. */
export function describeLastFailure(
  requests: readonly TrackedRequest[],
  faultUs: number,
  nowUs: number,
): readonly string[] {
  const last = requests.findLastIndex((request) => isFailure(request, nowUs));
  const lastUs = requests[last]?.startUs ?? -1;
  const later = requests.slice(last + 1);
  const openUs =
    (later.find((request) => resultAt(request, nowUs).class === 'unfinished') ?? later.at(-1))?.startUs ?? 0;
  if (lastUs < faultUs || openUs - lastUs < QUIET_US) return [];
  return [`No request failed from ${formatTime((Math.floor(lastUs / SECOND) + 1) * SECOND)} on.`];
}

/** These results are correct, but do not show that the system could serve a file. */
export function describeNotStored(requests: readonly TrackedRequest[], nowUs: number): readonly string[] {
  const { length } = requests.filter(({ end }) => end?.isNotStored && end.us <= nowUs);
  const isNotable = length > 0 && length >= NOTABLE_SHARE * requests.length;
  return isNotable ? [`${formatNumber(length)} correct: "no such file", and it had not been stored.`] : [];
}

/** The kinds of servers that only one side has. */
export function describeServers(split: Split, names: readonly string[], simulation: Simulation): readonly string[] {
  const byRole = groupServers(simulation);
  return names.flatMap((name, side) => {
    const roles = [...byRole].filter(([, all]) => all.every(({ address }) => findSide(split, address) === side));
    return roles.length === 0 ? [] : `Only in ${name}: ${formatList(roles.map(([role]) => role))}.`;
  });
}

/** What the variant is, if another run of the same system has another. */
export function describeVariant({ system, variant }: Plan, all: readonly Plan[]): readonly string[] {
  const hasOther = all.some((plan) => plan.system.name === system.name && plan.variant !== variant);
  const { description } = system.variants[variant];
  return hasOther && description !== '' ? [capitalize(description)] : [];
}

/** The traits in which runs of the same system differ, grouped by the runs that have them. */
export function describeTraits(runs: readonly VariedRun[]): readonly string[] {
  return [...Map.groupBy(runs, ({ plan }) => plan.system.name).values()].flatMap((group) => {
    const values = group.flatMap(({ label, plan }) =>
      Object.entries(plan.configInputs?.traits ?? {})
        .filter(([, value]) => value !== false)
        .map(([name, value]) => ({ label, trait: value === true ? name : `${name}=${value}` })),
    );
    const differing = [...Map.groupBy(values, ({ trait }) => trait)].filter(([, { length }]) => length < group.length);
    const byRuns = Map.groupBy(differing, ([, having]) => having.map(({ label }) => label).join('; '));
    return [...byRuns].map(
      ([labels, traits]) =>
        `Only ${labels} has these traits (feature flags): ${traits.map(([trait]) => trait).join(', ')}.`,
    );
  });
}
