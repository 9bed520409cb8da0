/** The times in which areas had a live service, but were not served. Only metrics read them. */
import { type Address, isCorrected } from '../../../sim/protocol.ts';
import { keysOf } from '../database/tables.ts';
import type { NewsWorld } from '../types.ts';
import { servedBy } from './ground-truth.ts';
import type { JudgeState, Stall } from './state.ts';

/** Call it after a fault, and after each commit while a stall lasts. */
export function trackStalls(judgeState: JudgeState, world: NewsWorld): JudgeState {
  if (!isCorrected(world.config, 'takeoversAreFailovers')) return judgeState;
  let { stalls = [] } = judgeState;
  for (const area of new Set([null, ...keysOf(judgeState.tables.areas), ...listOpen(judgeState).map((s) => s.area)])) {
    const server = area === null ? judgeState.primary : findGateway(judgeState, area);
    const isStalled =
      server !== null && (area === null ? !canCommit(server, world) : world.process(server).status === 'paused');
    const open = stalls.find((stall) => stall.area === area && stall.untilUs === null);
    if (isStalled && !open) stalls = [...stalls, { area, server, sinceUs: world.nowUs, untilUs: null }];
    if (isStalled || !open) continue;
    const isFailover = server !== null && server !== open.server;
    stalls = [...stalls.filter((stall) => stall !== open), { ...open, untilUs: world.nowUs, isFailover }];
  }
  return stalls.length === 0 || stalls === judgeState.stalls ? judgeState : { ...judgeState, stalls };
}

export function listOpen({ stalls = [] }: JudgeState): readonly Stall[] {
  return stalls.filter(({ untilUs }) => untilUs === null);
}

function findGateway(judgeState: JudgeState, area: string): Address | null {
  const { commission, live } = servedBy(judgeState, area);
  return live && commission !== null ? judgeState.services[commission].gateway : null;
}

/** A primary waits for a standby that is in sync. */
function canCommit(primary: Address, world: NewsWorld): boolean {
  const { status, state } = world.process(primary);
  if (status !== 'up' || state.role !== 'database' || state.duty !== 'primary') return false;
  const { required, follower } = state.replication;
  if (!required || follower === null) return true;
  return world.process(follower).status === 'up' && world.reachable(primary, follower);
}
