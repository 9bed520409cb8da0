/** What "in order" means for the news cluster. */
import type { Property, Violation } from '../../../sim/protocol.ts';
import { type NameIn, type Need, requireConnected, requireNoOutage, requireRunning } from '../../common/order.ts';
import { liveIn, nameOf, violation } from '../../common/world.ts';
import type { AssignmentRow } from '../database/statements.ts';
import { get, has, keysOf, newsKey } from '../database/tables.ts';
import type { State } from '../state.ts';
import type { NewsTypes, NewsWorld } from '../types.ts';
import { changesService, servedBy } from './ground-truth.ts';
import { changesDuty, changesView, type PROPERTIES, touchesJudge } from './properties.ts';
import { findGateway } from './stalls.ts';
import { type JudgeState, numberKey } from './state.ts';

export const TRANSIENT_PROPERTIES = {
  'a primary is running': {
    description: 'A live database is the primary.',
    source: 'assignments are rows of the database, and serve nobody without it',
    check: (world) =>
      liveIn(world, 'database').some(([, { duty }]) => duty === 'primary')
        ? null
        : violation('there is no primary database'),
    touchedBy: changesDuty,
    touchedByJudge: () => false,
  },
  'an agent is running': requireRunning<NewsTypes, JudgeState>('agent', (_world, { agentsUp }) => agentsUp > 0),
  'every service responds': requireNoOutage<NewsTypes, JudgeState>(
    'The database can commit, and no request to a live service waits for a paused or partitioned server.',
    ({ stalls }) => stalls,
  ),
  'routes up to date': {
    description: 'Each live agent routes each existing area to the service that the database has for it.',
    source: 'liveness: eventually true after the last fault',
    check: checkRoutes,
    touchedBy: changesView,
    touchedByJudge: changesService,
  },
  'no replica overloaded': {
    description: 'No live replica has more work in its queue than it can do within `gatewayTimeout`.',
    source: 'liveness: a retry storm violates it permanently',
    check: checkQueues,
    touchedBy: (before, after) => before.role === 'node' && after.role === 'node' && before.queue !== after.queue,
  },
  'no client keeps a dead agent': {
    description: 'The agent of each live client is alive, unless clients try other agents.',
    source: 'Flaw 6, no fail-over',
    check: checkAgentsInUse,
    touchedBy: changesAgent,
  },
  'no client is cut off': requireConnected<NewsTypes, JudgeState>(
    'No partition separates a live client from all agents that it would try, or from the service of an area.',
    stateNeeds,
    changesAgent,
    changesService,
  ),
  'each publication stored once': {
    description:
      'The database holds no publication twice, and lacks none that was acknowledged. It holds again once the copies, or the area, are deleted.',
    source: 'Flaw 2, the double publication; durability of the database',
    check: (_world, judgeState) => findDuplicate(judgeState) ?? findLostNews(judgeState),
    touchedBy: touchesJudge,
  },
} satisfies Record<string, Property<NewsTypes, JudgeState>>;

export const IN_ORDER: readonly NameIn<typeof PROPERTIES, typeof TRANSIENT_PROPERTIES>[] = [
  'a primary is running',
  'an agent is running',
  'every area is served',
  'every service responds',
  'routes up to date',
  'no replica overloaded',
  'no client keeps a dead agent',
  'no client is cut off',
  'each publication stored once',
];

function changesAgent(before: State, after: State): boolean {
  return before.role === 'client' && after.role === 'client' && before.agent !== after.agent;
}

function stateNeeds(need: Need, world: NewsWorld, judgeState: JudgeState): void {
  const gateways = new Set(keysOf(judgeState.tables.areas).map((area) => findGateway(judgeState, area)));
  const services = [...gateways].filter((gateway) => gateway !== null).map((gateway) => [gateway]);
  for (const [client, { agents, agent }] of liveIn(world, 'client')) {
    need(client, world.config.traits.triesOtherAgents ? agents : [agents[agent]]);
    for (const service of services) need(client, service);
  }
}

function checkRoutes(world: NewsWorld, judgeState: JudgeState): Violation | null {
  const isOutdated = ({ area, commission }: AssignmentRow) =>
    has(judgeState.tables.areas, area) && servedBy(judgeState, area).commission !== commission;
  for (const [address, { view }] of liveIn(world, 'agent')) {
    const outdated = view?.assignments.find(isOutdated);
    if (outdated !== undefined) return violation(`an agent has an outdated route for ${outdated.area}`, [address]);
  }
  return null;
}

function checkQueues(world: NewsWorld): Violation | null {
  const { workUs, gatewayTimeoutUs } = world.config;
  for (const [address, { queue }] of liveIn(world, 'node'))
    if (queue.length * workUs > gatewayTimeoutUs)
      return violation(`${nameOf(address, world)} is overloaded`, [address]);
  return null;
}

function checkAgentsInUse(world: NewsWorld): Violation | null {
  if (world.config.traits.triesOtherAgents) return null;
  for (const [client, state] of liveIn(world, 'client')) {
    const agent = state.agents[state.agent];
    if (!world.alive(agent))
      return violation(`${nameOf(client, world)} still uses ${nameOf(agent, world)}, which is down`, [client, agent]);
  }
  return null;
}

function findDuplicate({ duplicated, published, publications, tables }: JudgeState): Violation | null {
  for (const operation of duplicated) {
    const copies = (get(published, numberKey(operation)) ?? []).flatMap((id) => get(publications, numberKey(id)) ?? []);
    const [first, second] = copies.filter(
      (copy) => copy.operation === operation && has(tables.news, newsKey(copy.area, copy.id)),
    );
    if (second !== undefined) return violation(`${first.area} has a duplicate of "${first.text}"`);
  }
  return null;
}

function findLostNews({ lostNews }: JudgeState): Violation | null {
  const [area] = keysOf(lostNews);
  return area === undefined ? null : violation(`${area} has lost ${get(lostNews, area)}`);
}
