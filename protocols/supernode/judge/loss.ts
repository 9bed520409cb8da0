/** The wrong results that the protocol cannot avoid while packets are lost. */
import type { OperationRecord } from '../../../sim/protocol.ts';
import { findRegistries } from '../../common/registrations.ts';
import { processesWithRole } from '../../common/world.ts';
import type { SupernodeTypes } from '../types.ts';
import { liveSupernodes, type SupernodeWorld } from './ground-truth.ts';
import type { JudgeState } from './state.ts';

export function allowsUnderLoss(
  judgeState: JudgeState,
  { issuer, operation, judgement, startUs }: OperationRecord<SupernodeTypes>,
  world: SupernodeWorld,
): boolean {
  switch (judgement?.verdict) {
    case 'unregistered':
      return true;
    case 'stale':
      // After a failover, the old supernode keeps the node's files until its next health check.
      return operation.kind !== 'removeResource' || findRegistries(issuer, liveSupernodes(world)).length > 1;
    case 'false negative':
      return mayLackNodes(judgeState, world) || hasTimedOut(world.nowUs - startUs, world);
    case 'lost':
      return operation.kind !== 'removeResource' && mayLackNodes(judgeState, world);
    default:
      return false;
  }
}

/** After a false suspicion or a stop of its supernode, a live node is in no index until it registers again. */
function mayLackNodes({ falseRemovals }: JudgeState, world: SupernodeWorld): boolean {
  const supernodes = processesWithRole(world, 'supernode');
  return falseRemovals > 0 || supernodes.some(({ address, startedAtUs }) => startedAtUs > 0 || !world.alive(address));
}

/** Whether a search has waited in vain for a location, or for all its retransmissions. */
function hasTimedOut(tookUs: number, { config }: SupernodeWorld): boolean {
  const patienceUs = Math.min(config.requestTimeoutUs, config.queryTries * config.searchTimeoutUs);
  return config.traits.retriesQueries && tookUs >= patienceUs;
}
