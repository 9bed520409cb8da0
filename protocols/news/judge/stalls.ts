/**
 * Stalls: the times in which an area had a live service, but was not served, because a server was
 * paused or partitioned, or the database could not commit. Only metrics read them.
 */
import { type Address, isCorrected } from '../../../sim/protocol.ts';
import { canRespond } from '../../common/victims.ts';
import { liveProcesses } from '../../common/world.ts';
import { keysOf } from '../database/tables.ts';
import type { NewsWorld } from '../types.ts';
import { servedBy } from './ground-truth.ts';
import type { JudgeState, Stall } from './state.ts';

type Cause = Pick<Stall, 'area' | 'server' | 'what'>;

/** Call it after a fault, and after a change of the primary, of its standby or of the assignments. */
export function trackStalls(judgeState: JudgeState, world: NewsWorld): JudgeState {
  if (!isCorrected(world.config, 'takeoversAreFailovers')) return judgeState;
  const causes = listCauses(judgeState, world);
  const open = listOpen(judgeState);
  const begun = causes.filter(({ area }) => !open.some((stall) => stall.area === area));
  const ended = open.filter(({ area }) => !causes.some((cause) => cause.area === area));
  if (begun.length + ended.length === 0) return judgeState;
  const stalls = [
    ...(judgeState.stalls ?? []).filter((stall) => !ended.includes(stall)),
    ...ended.map((stall) => {
      const server = stall.area === null ? judgeState.primary : findGateway(judgeState, stall.area);
      return { ...stall, untilUs: world.nowUs, isFailover: server !== null && server !== stall.server };
    }),
    ...begun.map((cause) => ({ ...cause, sinceUs: world.nowUs, untilUs: null })),
  ];
  return { ...judgeState, stalls };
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
    if (!isServed) causes.push({ area, server, what: `the service of ${area} has been unavailable` });
  }
  return causes;
}

/** Null if the area has no live service, which is an outage of its own (`updateFailovers`). */
function findGateway(judgeState: JudgeState, area: string): Address | null {
  const { commission, live } = servedBy(judgeState, area);
  return live && commission !== null ? judgeState.services[commission].gateway : null;
}

/** A primary waits for a standby that is in sync. */
function canCommit(primary: Address, world: NewsWorld): boolean {
  const { status, state } = world.process(primary);
  if (status !== 'up' || state.role !== 'database' || state.duty !== 'primary') return false;
  const { required, follower } = state.replication;
  return !required || follower === null || canRespond(follower, primary, world);
}
