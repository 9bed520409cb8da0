/**
 * What exists at the start: areas, users, agents, services and databases. A scenario names them
 * (`participants`, and `config.areas` as a list); of all others `config` says how many there are.
 */
import { z } from 'zod';
import { type ConfigureSetup, type Participant, SetupError, settings } from '../../../sim/protocol.ts';
import { checkAddresses, parseHost, zEndpoint } from '../../common/endpoints.ts';
import { filterByRole } from '../../common/participants.ts';
import { checkStartSize } from '../../common/start-size.ts';

/** The name of an area. Keys of the database's tables begin with it and a `|`. */
export const zArea = z
  .string()
  .regex(/^(?=.{1,40}$)[^\s|]+( [^\s|]+)*$/, { error: 'expected a name of at most 40 characters, without |' });

/** The keys of `config:` for all that a scenario does not name. */
export const DEPLOYMENT_SETTINGS = settings({
  users: z
    .int()
    .min(1)
    .max(1_000_000)
    .optional()
    .describe('Registered users at the start, each with a client. Overrides `nodes`. Default: `nodes`, or 20.'),
  administrators: z
    .int()
    .min(0)
    .optional()
    .describe('How many of these users are administrators, counted from the first. Default: 1.'),
  areas: z
    .union([z.int().min(0).max(10_000), z.array(zArea)], {
      error: 'expected a number of areas, or their names, such as [sport, politics]',
    })
    .default(4)
    .describe('The areas at the start: their names, or their number.'),
  subscriptions: z
    .int()
    .min(0)
    .optional()
    .describe('Subscriptions of each user at the start. Default: 2, but none for users in `participants`.'),
  agents: z.int().min(1).max(10_000).optional().describe('Number of agents. Default: 1.'),
  services: z
    .int()
    .min(1)
    .max(10_000)
    .optional()
    .describe('Number of services (named commission1, commission2, …), each a group of replicas. Default: 2.'),
  replicas: z.int().min(1).max(1_000).default(3).describe('Number of replicas of each service.'),
  standby: z
    .boolean()
    .optional()
    .describe('Whether a second database, the standby, replicates all data. Default: false.'),
});

type DeploymentSettings = z.output<typeof DEPLOYMENT_SETTINGS>;

const address = zEndpoint
  .optional()
  .describe('Its address and port, such as 10.0.0.1:8000. Participants with the same address share a host.');

/** What a scenario can say about each participant, by role. */
export const PARTICIPANTS = {
  client: settings({
    address,
    admin: z.boolean().default(false).describe('Whether the user is an administrator, who can add and delete areas.'),
    subscriptions: z
      .array(zArea)
      .optional()
      .describe('The areas that the user has subscribed to at the start. Default: see `config.subscriptions`.'),
    registered: z
      .boolean()
      .default(true)
      .describe('Whether the user is registered at the start. Otherwise it needs `register`.'),
  }),
  agent: settings({ address }),
  node: settings({
    address,
    replicas: z
      .union([z.int().min(1).max(1_000), z.array(z.string().min(1)).min(1)], {
        error: 'expected a number of replicas, or the host of each one, such as [server1, server2]',
      })
      .optional()
      .describe('Its replicas: their number, or the host of each one. Default: see `config.replicas`.'),
  }),
  database: settings({ address }),
};

/** A process and its host, which is null for a host of its own. */
export interface Placement {
  readonly name: string;
  readonly host: string | null;
}

export interface UserPlacement extends Placement {
  readonly admin: boolean;
  readonly registered: boolean;
  readonly subscriptions: readonly string[];
}

/** Replicas behind one address. */
export interface ServicePlacement extends Placement {
  readonly replicas: readonly Placement[];
}

export interface Deployment {
  readonly areas: readonly string[];
  readonly users: readonly UserPlacement[];
  readonly agents: readonly Placement[];
  readonly commissions: readonly ServicePlacement[];
  /** The primary, and the standby if there is one. */
  readonly databases: readonly Placement[];
}

export const userName = (number: number): string => `user${number}`;
export const isDefaultUserName = (name: string): boolean => /^user\d+$/.test(name);
export const replicaName = (commission: string, number: number): string => `${commission}-${number}`;
export const ARBITER = 'arbiter';

/** @throws SetupError if a participant contradicts the settings or another participant. */
export function planDeployment(set: DeploymentSettings, setup: ConfigureSetup): Deployment {
  const { participants } = setup;
  const areas = planAreas(set);
  const users = planUsers(set, areas, setup);
  const deployment: Deployment = {
    areas,
    users: setup.sharesFiles ? subscribeToFiles(users, areas) : users,
    agents: planPlacements('agents', filterByRole(participants, 'agent'), set.agents, 1),
    commissions: planServices(set, filterByRole(participants, 'node')),
    databases: planDatabases(set, filterByRole(participants, 'database')),
  };
  checkNames(deployment, participants);
  checkAddresses(participants);
  return deployment;
}

const AREA_NAMES = ['sport', 'politics', 'culture', 'science', 'weather', 'music', 'travel', 'film', 'chess', 'food'];

function planAreas({ areas }: DeploymentSettings): readonly string[] {
  if (typeof areas === 'number') return times(areas, (i) => AREA_NAMES[i] ?? `area${i + 1}`);
  const twice = areas.find((area, i) => areas.indexOf(area) < i);
  if (twice !== undefined) throw new SetupError(`areas: found ${twice} twice, expected different names`);
  return areas;
}

/** The files of the common operations are in the first area, so each user must be able to read that. */
function subscribeToFiles(users: UserPlacement[], [first]: readonly string[]): UserPlacement[] {
  if (first === undefined) throw new SetupError('areas: `publishFile` and `request` need an area');
  return users.map((user) =>
    user.registered ? { ...user, subscriptions: [...new Set([first, ...user.subscriptions])] } : user,
  );
}

function planUsers(
  set: DeploymentSettings,
  areas: readonly string[],
  { nodes, participants }: ConfigureSetup,
): UserPlacement[] {
  const named = filterByRole(participants, 'client');
  if (named.length > 0) return namedUsers(set, areas, named);
  const count = set.users ?? nodes ?? 20;
  checkStartSize('subscriptions', 'subscriptions', count, Math.min(set.subscriptions ?? 0, areas.length));
  const administrators = set.administrators ?? 1;
  if (administrators > count) throw new SetupError(`administrators: ${administrators} is more than users: ${count}`);
  return times(count, (i) => ({
    name: userName(i + 1),
    host: null,
    admin: i < administrators,
    registered: true,
    subscriptions: chooseSubscriptions(areas, i, set.subscriptions ?? 2),
  }));
}

function namedUsers(set: DeploymentSettings, areas: readonly string[], named: readonly Participant[]): UserPlacement[] {
  checkNumber('users', set.users, named);
  const users = named.map((participant, i): UserPlacement => {
    const { admin, registered, subscriptions } = participant.settings as z.output<typeof PARTICIPANTS.client>;
    const unknown = subscriptions?.find((area) => !areas.includes(area));
    if (unknown !== undefined) {
      const message = `there is no area "${unknown}"; expected some of: ${areas.join(', ')}`;
      throw new SetupError(message, participant, 'subscriptions');
    }
    if (!registered && (admin || subscriptions !== undefined)) {
      const message = 'only a registered user can be an administrator or have subscriptions';
      throw new SetupError(message, participant, 'registered');
    }
    const drawn = registered ? chooseSubscriptions(areas, i, set.subscriptions ?? 0) : [];
    return { ...toPlacement(participant), admin, registered, subscriptions: subscriptions ?? drawn };
  });
  const administrators = named.filter(({ settings: own }) => own.admin === true);
  checkNumber('administrators', set.administrators, administrators);
  return users;
}

/** Spreads the subscriptions of the users over the areas. */
function chooseSubscriptions(areas: readonly string[], first: number, count: number): readonly string[] {
  return times(Math.min(count, areas.length), (i) => areas[(first + i) % areas.length]);
}

function planServices(set: DeploymentSettings, named: readonly Participant[]): ServicePlacement[] {
  const services = planPlacements('services', named, set.services, 2);
  checkStartSize('replicas', 'replicas', services.length, set.replicas);
  return services.map(({ name, host }, i) => {
    const { replicas = set.replicas } = (named[i]?.settings ?? {}) as z.output<typeof PARTICIPANTS.node>;
    const hosts = typeof replicas === 'number' ? times(replicas, () => host) : replicas;
    return { name, host, replicas: hosts.map((own, n) => ({ name: replicaName(name, n + 1), host: own })) };
  });
}

function planDatabases({ standby }: DeploymentSettings, named: readonly Participant[]): Placement[] {
  if (named.length > 2) {
    throw new SetupError('there are at most two databases: a primary and its standby', named[2]);
  }
  if (named.length > 0) {
    if (standby !== undefined && standby !== named.length > 1) {
      throw new SetupError(`standby: ${standby} contradicts \`participants\`, with ${named.length} of role database`);
    }
    return named.map(toPlacement);
  }
  return (standby === true ? ['database', 'standby'] : ['database']).map((name) => ({ name, host: null }));
}

const NAME_PREFIXES = { agents: 'agent', services: 'commission' } as const;

/** Those that the scenario names, or else as many as `config` says: agent1, agent2, … */
function planPlacements(
  key: keyof typeof NAME_PREFIXES,
  named: readonly Participant[],
  number: number | undefined,
  defaultCount: number,
): Placement[] {
  if (named.length === 0)
    return times(number ?? defaultCount, (i) => ({ name: `${NAME_PREFIXES[key]}${i + 1}`, host: null }));
  checkNumber(key, number, named);
  return named.map(toPlacement);
}

function toPlacement({ name, host, settings }: Participant): Placement {
  return { name, host: host ?? parseHost(settings.address as string | undefined) };
}

function checkNumber(key: string, number: number | undefined, named: readonly Participant[]): void {
  if (number === undefined || number === named.length) return;
  throw new SetupError(`${key}: found ${number}, but \`participants\` names ${named.length}`);
}

/** A participant must not have the name of a process that the system creates. */
function checkNames(deployment: Deployment, participants: readonly Participant[]): void {
  if (participants.length === 0) return;
  const { users, agents, commissions, databases } = deployment;
  const all = [...users, ...agents, ...commissions, ...commissions.flatMap(({ replicas }) => replicas), ...databases];
  const counts = new Map<string, number>(databases.length > 1 ? [[ARBITER, 1]] : []);
  for (const { name } of all) counts.set(name, (counts.get(name) ?? 0) + 1);
  const taken = participants.find(({ name }) => (counts.get(name) ?? 0) > 1);
  if (taken !== undefined) throw new SetupError(`another process has the name "${taken.name}"`, taken);
}

function times<T>(count: number, make: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, i) => make(i));
}
