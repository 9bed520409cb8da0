// What the cases of a system's guarantees must cover. Bugs hide where the generators never go, so
// each setting, role and condition is either drawn by some case, or excluded with a reason.

import { isDeepStrictEqual } from 'node:util';
import { type Plan, type ProcessView, SECOND, type Simulation, type System } from '../../../sim/index.ts';

const countPerInstant = ({ actions }: Plan, kind: string) =>
  actions.map(({ atUs }) =>
    actions
      .filter((other) => other.atUs === atUs && other.action.kind === kind)
      .reduce((sum, { action }) => sum + (action.count ?? 1), 0),
  );

const CONDITIONS: Record<string, (simulation: Simulation) => boolean> = {
  'default settings': ({ plan }) => listChangedSettings(plan).length === 0,
  'constant latency': ({ plan }) => plan.network.latency.kind === 'constant',
  'random latency': ({ plan }) => plan.network.latency.kind !== 'constant',
  'degraded bandwidth': ({ plan }) => plan.actions.some(({ action }) => action.kind === 'degrade' && action.bandwidth),
  'simultaneous joins': ({ plan }) => countPerInstant(plan, 'join').some((count) => count > 1),
  'simultaneous operations': ({ plan }) => countPerInstant(plan, 'operation').some((count) => count > 1),
  // Operations begin in at least 30 different seconds.
  'sustained load': ({ history }) => new Set(history.map(({ startUs }) => Math.floor(startUs / SECOND))).size >= 30,
};

const isNamedBy = (kinds: readonly string[], { actions }: Plan, { name, role, host }: ProcessView) =>
  actions.some(
    ({ action }) =>
      kinds.includes(action.kind) &&
      action.who.some((part) => part.kind === 'all' || [name, role, host].includes(part.name)),
  );

const ROLE_EVENTS: Record<string, (process: ProcessView, plan: Plan, initialSize: number) => boolean> = {
  join: ({ address }, _plan, initialSize) => address >= initialSize,
  crash: (process, plan) => process.status === 'down' || isNamedBy(['crash', 'crashHost'], plan, process),
  pause: (process, plan) => isNamedBy(['pause'], plan, process),
};

/** Everything that must be drawn: `constant latency`, `config.files.size`, `crash of peer`, … */
export function listRequired({ settings, roles }: System): string[] {
  return [
    ...Object.keys(CONDITIONS),
    ...listPaths(settings).map(formatPath),
    ...Object.keys(roles).flatMap((role) => Object.keys(ROLE_EVENTS).map((event) => `${event} of ${role}`)),
  ];
}

/** What a finished run has covered. A setting counts if it differs from its default. */
export function listCovered(simulation: Simulation, initialSize: number): string[] {
  const { plan, world } = simulation;
  const processes = Array.from({ length: world.size }, (_, address) => world.process(address));
  return [
    ...Object.keys(CONDITIONS).filter((name) => CONDITIONS[name](simulation)),
    ...listChangedSettings(plan),
    ...Object.entries(ROLE_EVENTS).flatMap(([event, hasHappened]) =>
      processes.filter((process) => hasHappened(process, plan, initialSize)).map(({ role }) => `${event} of ${role}`),
    ),
  ];
}

function listChangedSettings({ system, configInputs }: Plan): string[] {
  const defaults = system.settings.parse({});
  const read = (settings: unknown, path: string[]) => path.reduce((value, key) => value?.[key], settings);
  return listPaths(system.settings)
    .filter((path) => !isDeepStrictEqual(read(configInputs.settings, path), read(defaults, path)))
    .map(formatPath);
}

/** The keys that lead to each leaf of a zod schema. */
function listPaths({ def }: System['settings']): string[][] {
  if (def.innerType !== undefined) return listPaths(def.innerType);
  if (def.shape === undefined) return [[]];
  return Object.entries(def.shape).flatMap(([key, inner]) => listPaths(inner).map((path) => [key, ...path]));
}

const formatPath = (path: string[]) => ['config', ...path].join('.');
