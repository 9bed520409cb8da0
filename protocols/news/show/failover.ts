/** What the picture says about the failover of the database, and about that of the services. */
import type { Address, RichText, World } from '../../../sim/protocol.ts';
import type { JudgeState } from '../judge/state.ts';
import type { NewsTypes } from '../types.ts';
import type { DatabaseView, NewsView } from './view.ts';

/** A heading has no room for a longer list of areas. */
const MAX_LIST_LENGTH = 36;

export interface Primary {
  /** The database that the arbiter has appointed, or the only one. */
  readonly address: Address;
  /** Null if it serves, or is about to. */
  readonly fault: 'is down' | 'is paused' | 'is cut off' | null;
  /** It began as the standby, and now serves. */
  readonly hasTakenOver: boolean;
}

export function findPrimary(cluster: NewsView, judged: JudgeState, world: World<NewsTypes>): Primary {
  const { arbiter, agents, commissions } = cluster;
  const appointer = arbiter && world.process(arbiter.address).state;
  const address = appointer?.role === 'arbiter' ? appointer.configuration.primary : judged.primary;
  const { status, state } = world.process(address);
  const withFault = (fault: Primary['fault']) => ({ address, fault, hasTakenOver: false });
  if (status !== 'up') return withFault(status === 'paused' ? 'is paused' : 'is down');
  if (state.role !== 'database' || state.duty !== 'primary') return withFault(null);
  const callers = [...agents, ...commissions.flatMap(({ replicas }) => replicas)];
  const others = [...callers.map((caller) => caller.address), ...state.databases.filter((each) => each !== address)];
  const live = others.filter((each) => world.alive(each));
  if (live.length > 1 && !live.some((each) => world.reachable(each, address))) return withFault('is cut off');
  return { address, fault: null, hasTakenOver: address !== state.databases[0] };
}

/** A database that was cut off still acts as the primary, until it learns of its successor. */
export function describeDuty({ address, duty }: DatabaseView, primary: Primary): string {
  if (duty === 'asking') return 'looks for the primary';
  if (address !== primary.address) return duty === 'primary' ? 'old primary' : 'standby';
  return primary.hasTakenOver ? 'new primary' : duty;
}

export function describePrimary({ address, fault, hasTakenOver }: Primary, world: World<NewsTypes>): RichText {
  const { name } = world.process(address);
  if (fault !== null) return [[`✗ no primary: ${name} ${fault}`, 'wrong']];
  return hasTakenOver ? [[`✓ ${name} took over as primary`, 'right']] : [];
}

/** A new area waits for its first service, which is no fault. A repair is told while a service is still out. */
export function describeAreas(
  { agents, commissions, unserved }: NewsView,
  { failovers }: JudgeState,
  primary: Primary,
  world: World<NewsTypes>,
): RichText {
  const lost = Object.keys(failovers.broken).filter((area) => failovers.broken[area].hadNode);
  if (lost.length > 0) return [[`✗ no service for ${listAreas(lost)}`, 'wrong']];
  if (unserved.length > 0) return [[`not assigned yet: ${listAreas(unserved)}`, 'quiet']];
  if (failovers.durationsUs.length === 0 || commissions.every(({ isOffered }) => isOffered)) return [];
  // The judge's failovers know only of crashed services.
  const works = ({ address }: { readonly address: Address }) =>
    world.process(address).status === 'up' && world.reachable(address, primary.address);
  const areServed = commissions.every((each) => each.areas.length === 0 || (works(each) && each.replicas.some(works)));
  return areServed && primary.fault === null && agents.some(works) ? [['✓ areas served again', 'right']] : [];
}

function listAreas(areas: readonly string[]): string {
  const list = areas.join(', ');
  return list.length <= MAX_LIST_LENGTH || areas.length === 1 ? list : `${areas[0]} +${areas.length - 1}`;
}
