/** What the picture says about the failover of the database, and about that of the services. */
import { type Address, formatDuration, type RichText, type World } from '../../../sim/protocol.ts';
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

export function findPrimary({ arbiter, agents }: NewsView, judged: JudgeState, world: World<NewsTypes>): Primary {
  const appointer = arbiter && world.process(arbiter.address).state;
  const address = appointer?.role === 'arbiter' ? appointer.configuration.primary : judged.primary;
  const { status, state } = world.process(address);
  const withFault = (fault: Primary['fault']) => ({ address, fault, hasTakenOver: false });
  if (status !== 'up') return withFault(status === 'paused' ? 'is paused' : 'is down');
  if (state.role !== 'database' || state.duty !== 'primary') return withFault(null);
  const others = [...agents.map((agent) => agent.address), ...state.databases.filter((each) => each !== address)];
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
export function describeAreas({ commissions, unserved }: NewsView, { failovers }: JudgeState): RichText {
  const lost = Object.keys(failovers.broken).filter((area) => failovers.broken[area].hadNode);
  if (lost.length > 0) return [[`✗ no service for ${listAreas(lost)}`, 'wrong']];
  if (unserved.length > 0) return [[`not assigned yet: ${listAreas(unserved)}`, 'quiet']];
  const durationUs = failovers.durationsUs.at(-1);
  if (durationUs === undefined || commissions.every(({ isOffered }) => isOffered)) return [];
  return [[`✓ areas served again after ${formatDuration(Number(durationUs.toPrecision(2)))}`, 'right']];
}

function listAreas(areas: readonly string[]): string {
  const list = areas.join(', ');
  return list.length <= MAX_LIST_LENGTH || areas.length === 1 ? list : `${areas[0]} +${areas.length - 1}`;
}
