/**
 * Stalls: the times in which an area had a live service, but was not served, because a server was
 * paused or partitioned, or the database could not commit. Only metrics read them.
 */
import { type Address, isCorrected } from '../../../sim/protocol.ts';
import { canRespond, liveProcesses } from '../../common/world.ts';
import { keysOf } from '../database/tables.ts';
import type { State } from '../state.ts';
import type { NewsWorld } from '../types.ts';
import { servedBy } from './ground-truth.ts';
import type { JudgeState, Stall } from './state.ts';

type Cause = Pick<Stall, 'area' | 'server' | 'what' | 'replica'>;

/** Call it after a fault, and after a change of the primary, of the assignments, or of whom a server awaits. */
export function trackStalls(judgeState: JudgeState, world: NewsWorld): JudgeState {
  if (!isCorrected(world.config, 'takeoversAreFailovers')) return judgeState;
  const causes = listCauses(judgeState, world);
  const open = listOpen(judgeState);
  const begun = causes.filter(({ area }) => !open.some((stall) => stall.area === area));
  const ended = open.filter(({ area }) => !causes.some((cause) => cause.area === area));
  if (begun.length + ended.length === 0) return judgeState;
  const stalls = [
    ...(judgeState.stalls ?? []).filter((stall) => !ended.includes(stall)),
    ...ended.map((stall) => ({ ...stall, untilUs: world.nowUs, isFailover: isReplaced(stall, judgeState, world) })),
    ...begun.map((cause) => ({ ...cause, sinceUs: world.nowUs, untilUs: null })),
  ];
  return { ...judgeState, stalls };
}

/** Whether a database or a gateway now waits for other servers than before. */
export function changesAwaited(before: State, after: State): boolean {
  if (before.role === 'gateway' && after.role === 'gateway') return before.replicas !== after.replicas;
  if (before.role !== 'database' || after.role !== 'database') return false;
  return before.duty !== after.duty || before.replication.required !== after.replication.required;
}

/** Whether another server has ended the stall, and not the end of the fault. */
function isReplaced({ area, server, replica }: Stall, judgeState: JudgeState, world: NewsWorld): boolean {
  const now = area === null ? judgeState.primary : findGateway(judgeState, area);
  return now !== null && (now !== server || (replica !== undefined && !canRespond(replica, server, world)));
}

export function listOpen({ stalls = [] }: JudgeState): readonly Stall[] {
  return stalls.filter(({ untilUs }) => untilUs === null);
}

function listCauses(judgeState: JudgeState, world: NewsWorld): readonly Cause[] {
  const { primary } = judgeState;
  const running = liveProcesses(world).filter(({ boot, status }) => boot.role !== 'client' && status === 'up');
  const agents = running.filter(({ boot }) => boot.role === 'agent');
  const replicas = running.filter(({ boot }) => boot.role === 'node');
  const connected = replicas.filter(({ address }) => canRespond(primary, address, world));
  // All areas share this stall, so it counts once. No other stall can end meanwhile.
  if (!canCommit(primary, world) || (replicas.length > 0 && connected.length === 0))
    return [{ area: null, server: primary, what: 'the database has been unavailable' }, ...listOpen(judgeState)];
  const causes: Cause[] = [];
  for (const area of keysOf(judgeState.tables.areas)) {
    const server = findGateway(judgeState, area);
    if (server === null) continue;
    const { commission } = servedBy(judgeState, area);
    const isServed =
      agents.some(({ address }) => canRespond(server, address, world)) &&
      connected.some(
        ({ address, boot }) =>
          boot.role === 'node' && boot.commission === commission && canRespond(address, server, world),
      );
    const replica = findSilentReplica(server, world);
    if (!isServed || replica !== undefined)
      causes.push({ area, server, replica, what: `the service of ${area} has been unresponsive` });
  }
  return causes;
}

/** Requests wait for such a replica until the gateway drops it from the rotation. A crashed one refuses them at once. */
function findSilentReplica(gateway: Address, world: NewsWorld): Address | undefined {
  const { state } = world.process(gateway);
  const rotation = state.role === 'gateway' ? state.replicas : [];
  return rotation.find((replica) => world.alive(replica) && !canRespond(replica, gateway, world));
}

/** Null if the area has no live service, which is an outage of its own (`updateFailovers`). */
function findGateway(judgeState: JudgeState, area: string): Address | null {
  const { commission, live } = servedBy(judgeState, area);
  return live && commission !== null ? judgeState.services[commission].gateway : null;
}

/** A primary waits for a standby that is in sync. */
export function canCommit(primary: Address, world: NewsWorld): boolean {
  const { status, state } = world.process(primary);
  if (status !== 'up' || state.role !== 'database' || state.duty !== 'primary') return false;
  const { required, follower } = state.replication;
  return !required || follower === null || canRespond(follower, primary, world);
}
