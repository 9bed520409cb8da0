/**
 * Whether runs meet the same conditions, for a study and for runs side by side. It reads their plans.
 * A random choice of victims counts as the same only if it is made among the same processes.
 */

import { minOf } from '../base/collections.ts';
import { counted, formatNumber } from '../base/format.ts';
import { hasLedger } from '../contract/ledger.ts';
import { HIT_RATE } from '../contract/metric-table.ts';
import { findBase } from '../contract/modification.ts';
import { PACKET_BYTES } from '../engine/network/transfers.ts';
import { COMMON_REQUEST, FILE_SETTINGS, findPeerRole } from '../scenario/common-names.ts';
import { measuredTime } from '../scenario/measured.ts';
import { tryInitialProcesses } from '../scenario/names/initial-processes.ts';
import type { Action, Plan, Selector, WorkloadPlan } from '../scenario/plan.ts';
import { mayLimitBandwidth } from '../scenario/plan-of.ts';

export type Subject = 'hosts' | 'faults' | 'requests';

export interface UnequalCondition {
  /** Completes "they differ in their". */
  readonly name: string;
  readonly subject: Subject | null;
  /** When the first entry begins that not all plans have. */
  readonly fromUs: number;
  /** For each plan, a text that is equal in plans with the same condition. */
  readonly values: readonly string[];
  /** Sentences on what the scenarios do not show, such as a default. */
  readonly causes: readonly string[];
}

type Operation = Extract<Action, { kind: 'operation' }>;

/** Data that is equal in plans with the same condition, and the time from which it matters. */
type Entry = readonly [fromUs: number, data: unknown];

interface Condition {
  readonly subject?: Subject;
  /** Whether it is about single processes, which scenarios for different systems may name differently on purpose. */
  readonly isOfPlacement?: true;
  /** Their order does not matter. */
  read(plan: Plan, all: readonly Plan[]): readonly Entry[];
  /** The cause of a difference that the scenarios do not show, such as a default; else null. */
  explain?(plan: Plan): string | null;
}

/** Hides the arguments of a fault or a join that name processes, messages or files. */
const NO_TARGETS = { who: null, sides: null, from: null, to: null, message: null, group: null, arguments: null };

function withoutTargets(action: Action) {
  return { ...action, ...NO_TARGETS, moment: action.kind === 'crash' ? action.moment?.point : undefined };
}

const always = (data: unknown): readonly Entry[] => [[0, data]];

const CONDITIONS: Readonly<Record<string, Condition>> = {
  networks: { read: ({ network }) => always(network) },
  'durations or measured times': {
    read: (plan) => always([plan.durationUs, plan.coolDownUs ?? 0, measuredTime(plan)]),
  },
  churn: {
    subject: 'faults',
    read: ({ churn, system }) =>
      churn.map(({ sessions, trace, ...entry }) => [
        entry.fromUs,
        [
          entry,
          trace && [trace.crashes, trace.processes],
          sessions && { ...sessions, return: sessions.return ?? system.membership.returns === true },
        ],
      ]),
    explain: ({ churn, system }) =>
      system.membership.returns === true && churn.some(({ sessions }) => sessions && sessions.return === undefined)
        ? 'By default, peers return in some systems and are replaced in others: set `sessions.return`.'
        : null,
  },
  faults: {
    subject: 'faults',
    read: (plan) => listFaults(plan).map(([us, { action, label, ...times }]) => [us, [withoutTargets(action), times]]),
  },
  'restarts (`supervise`)': {
    read: ({ supervise }) => [...new Set(supervise.map(({ afterUs }) => afterUs))].flatMap(always),
  },
  // Their targets may differ, because each system has its own roles.
  'service times (`processing`)': { read: ({ processing = [] }) => processing.flatMap(({ time }) => always(time)) },
  'nodes or files': { read: (plan) => always([countNodes(plan), readFiles(plan)]), explain: explainFiles },
  'request rates or key distributions': {
    subject: 'requests',
    read: ({ workload, actions }) => [
      ...workload.map(({ operation, isCommon, issuers, arguments: _, ...load }): Entry => [load.fromUs, load]),
      ...actions.filter(({ action }) => action.kind === 'operation').map(({ atUs }): Entry => [atUs, null]),
    ],
  },
  hosts: {
    subject: 'hosts',
    isOfPlacement: true,
    read: (plan) => always([...new Set(listProcesses(plan).map(({ host }) => host))].sort()),
  },
  'targets of faults': { subject: 'faults', isOfPlacement: true, read: listTargets },
  'clients or arguments': { subject: 'requests', isOfPlacement: true, read: listCalls },
  'popular files': {
    subject: 'requests',
    read: (plan) => always(ranksOwnFiles(plan) ? findBase(plan.system) : null),
    explain: () =>
      `Under Zipf, each system's own operation ranks the files in its own order: use \`${COMMON_REQUEST}\` in all workloads.`,
  },
  'file transfers': {
    read: (plan, all) => always(all.some(mayLimitBandwidth) && findTransferredBytes(plan) > PACKET_BYTES),
    explain(plan) {
      const bytes = findTransferredBytes(plan);
      if (bytes <= PACKET_BYTES) return null;
      return `In ${plan.system.name}, a request also transfers the file (${formatNumber(bytes)} bytes) over links with a limited bandwidth. To compare only the searches, make the files small in its \`config\`.`;
    },
  },
};

/** The size of the file that a request of the workload delivers; 0 if it only names a holder. */
function findTransferredBytes({ system, workload, config }: Plan): number {
  const searches = system.perRequest?.[HIT_RATE]?.operations ?? [];
  const requests = workload.filter(({ operation, isCommon }) => isCommon || searches.includes(operation));
  return Math.max(0, ...requests.map(({ operation }) => system.operations[operation].transferredBytes?.(config) ?? 0));
}

function ranksOwnFiles({ system, workload }: Plan): boolean {
  const searches = system.perRequest?.[HIT_RATE]?.operations ?? [];
  return workload.some(
    ({ operation, keys, isCommon }) => keys.kind === 'zipf' && !isCommon && searches.includes(operation),
  );
}

/** @param withPlacement false leaves out hosts, the targets of faults, and who requests what. */
export function findUnequalConditions(plans: readonly Plan[], withPlacement: boolean): readonly UnequalCondition[] {
  return Object.entries(plans.length > 1 ? CONDITIONS : {}).flatMap(([name, condition]) => {
    const { subject = null, isOfPlacement, read, explain } = condition;
    if (isOfPlacement && !withPlacement) return [];
    const entries = plans.map((plan) => read(withOpenEnds(plan), plans));
    const texts = entries.map((own) => own.map(serialize).sort());
    const values = texts.map(String);
    if (new Set(values).size === 1) return [];
    const sets = texts.map((own) => new Set(own));
    const unshared = entries.flat().filter((entry) => !sets.every((own) => own.has(serialize(entry))));
    const fromUs = unshared.length === 0 ? 0 : minOf(unshared.map(([us]) => us));
    return { name, subject, fromUs, values, causes: [...new Set(plans.flatMap((plan) => explain?.(plan) ?? []))] };
  });
}

function listFaults({ actions, faultRates }: Plan) {
  const all = [
    ...actions.map((each) => [each.atUs, each] as const),
    ...faultRates.map((each) => [each.fromUs, each] as const),
  ];
  return all.filter(([, { action }]) => action.kind !== 'operation');
}

function listProcesses(plan: Plan) {
  return (tryInitialProcesses(plan) ?? []).map(({ role, name, host }, address) => {
    const own = name ?? `${role}-${address}`;
    return { name: own, host: host ?? own };
  });
}

/** A fault of a host is the same whatever runs there, and whichever of its processes names it. */
function listTargets(plan: Plan): readonly Entry[] {
  const processes = listProcesses(plan);
  const hosts = new Map(processes.map(({ name, host }) => [name, host]));
  const resolve = (selector: Selector, hitsHosts: boolean) =>
    selector
      .map((term) => {
        if (term.kind === 'name') return (hitsHosts && hosts.get(term.name)) || term.name;
        return serialize(term.kind === 'any' || term.kind === 'range' ? [term, processes] : term);
      })
      .sort();
  const ofFaults = listFaults(plan).map(([us, { action }]): Entry => {
    const { who, from, to, sides = [], message, group } = Object(action);
    const hitsHosts = action.kind === 'crashHost' || action.kind === 'restartHost';
    const selectors = [who, from, to, ...sides].filter((each) => Array.isArray(each));
    return [us, [selectors.map((each) => resolve(each, hitsHosts)), message, group]];
  });
  // Each peer that returns has sessions of its own. Other churn draws among all processes.
  const drawing = plan.churn.filter(({ sessions, trace }) => trace === null && sessions?.return !== true);
  return [...ofFaults, ...drawing.map(({ fromUs }): Entry => [fromUs, processes])];
}

/** Each system has its own names for a common operation and its argument. */
function listCalls({ workload, actions }: Plan): readonly Entry[] {
  const identify = (name: string, { isCommon, publishes, latest, arguments: args }: WorkloadPlan | Operation) =>
    isCommon ? [publishes, latest, Object.values(args)] : [name, args];
  return [
    ...workload.map((each): Entry => [each.fromUs, [each.issuers, identify(each.operation, each)]]),
    ...actions.flatMap(({ atUs, action }): readonly Entry[] =>
      action.kind === 'operation' ? [[atUs, [action.node, identify(action.name, action)]]] : [],
    ),
  ];
}

/** So that another duration does not also look like other churn, faults and requests. */
function withOpenEnds(plan: Plan): Plan {
  const endUs = plan.durationUs - (plan.coolDownUs ?? 0);
  const open = <T extends { untilUs: number; everyUs?: number }>(each: T) =>
    each.untilUs + (each.everyUs ?? 0) < endUs ? each : { ...each, untilUs: Infinity };
  return {
    ...plan,
    churn: plan.churn.map(open),
    workload: plan.workload.map(open),
    faultRates: plan.faultRates.map(({ windowEndUs: _, ...rate }) => open(rate)),
  };
}

/** JSON with sorted keys, and without locations in the scenario. */
export function serialize(data: unknown): string {
  return JSON.stringify(data, (key, value) => {
    if (key === 'place') return undefined;
    if (value instanceof Uint32Array) return value.join();
    const isMap = typeof value === 'object' && value !== null && !Array.isArray(value);
    return isMap ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
  });
}

/** The participants with the default role, and so without servers. */
function listPeers({ participants, system }: Plan): Plan['participants'] {
  const role = findPeerRole(system);
  return participants.filter((participant) => participant.role === role);
}

/** The system's name stands for its default. */
function countNodes(plan: Plan): number | string {
  return plan.nodes ?? (listPeers(plan).length || findBase(plan.system));
}

/** The files of each peer; null if the system chooses some. */
function listNamedFiles(plan: Plan): readonly (readonly unknown[])[] | null {
  const lists = listPeers(plan).map(({ settings: { files } }) => (files === 0 ? [] : files));
  return lists.length > 0 && lists.every(Array.isArray) ? lists.map((files) => files.toSorted()) : null;
}

function listUnownedFiles(plan: Plan): readonly string[] {
  if (plan.workload.every(({ isCommon }) => isCommon)) return [];
  const owned = new Set(listNamedFiles(plan)?.flat());
  const requested = plan.system.requestedFiles?.(plan.config) ?? [];
  return requested.filter((file) => !owned.has(file)).sort();
}

function readFiles(plan: Plan): unknown {
  if (requestsPublishedFiles(plan)) return null;
  const named = listNamedFiles(plan);
  if (named !== null) return [named, listUnownedFiles(plan)];
  if (!generatesFiles(plan)) return null;
  const settings = Object.entries(plan.configInputs?.settings ?? {}).filter(([key]) => FILE_SETTINGS.includes(key));
  return [findBase(plan.system), settings, listPeers(plan).map((peer) => peer.settings.files)];
}

function generatesFiles(plan: Plan): boolean {
  const [keys] = Object.values(plan.system.membership.participants ?? {});
  return keys?.shape.files !== undefined && listNamedFiles(plan) === null;
}

/** Then the files that a system generates are never requested. */
const requestsPublishedFiles = ({ system, workload }: Plan) =>
  hasLedger(system) && workload.every(({ isCommon }) => isCommon);

function explainFiles(plan: Plan): string | null {
  if (requestsPublishedFiles(plan)) return null;
  if (generatesFiles(plan)) return 'Each system generates its own, unless all `participants` name their `files`.';
  const { length } = listUnownedFiles(plan);
  if (length === 0) return null;
  return `In ${plan.system.name}, clients also ask for ${counted(length, 'file')} that no participant has: set \`config.catalogue: 0\`, and no \`wanted\`.`;
}
