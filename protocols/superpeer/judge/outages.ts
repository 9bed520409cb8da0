/** What becomes of the peers of a failed superpeer: they register with another, or shut down. */
import { type Address, isCorrected } from '../../../sim/protocol.ts';
import { addDuration } from '../../common/durations.ts';
import { get } from '../../common/trie.ts';
import { endStranding } from '../../common/victims.ts';
import { nameOf } from '../../common/world.ts';
import type { SuperpeerWorld } from './ground-truth.ts';
import type { JudgeState } from './state.ts';

export function beginShutdown(judgeState: JudgeState, peer: Address, world: SuperpeerWorld): JudgeState {
  if (!isCorrected(world.config, 'missingCasesCount')) return judgeState;
  const what = `${nameOf(peer, world)} lost its superpeer, and has been shut down`;
  return {
    ...judgeState,
    shutdowns: [...(judgeState.shutdowns ?? []), { peer, what, sinceUs: world.nowUs, untilUs: null }],
  };
}

export function endShutdown(judgeState: JudgeState, peer: Address, { nowUs }: SuperpeerWorld): JudgeState {
  const { shutdowns = [] } = judgeState;
  const index = shutdowns.findIndex((each) => each.peer === peer && each.untilUs === null);
  return index < 0
    ? judgeState
    : { ...judgeState, shutdowns: shutdowns.with(index, { ...shutdowns[index], untilUs: nowUs }) };
}

/** A superpeer has registered the peer. That is a failover if the peer was stranded, or its superpeer has ended. */
export function recordRehoming(judgeState: JudgeState, peer: Address, { nowUs }: SuperpeerWorld): JudgeState {
  const { strandedSinceUs = null, orphans, rehoming } = judgeState;
  const orphan = orphans.find((one) => one.peer === peer);
  const sinceUs = get(strandedSinceUs, peer) ?? (orphan?.because === 'superpeer ended' ? orphan.sinceUs : undefined);
  if (sinceUs === undefined) return judgeState;
  return { ...endStranding(judgeState, peer, nowUs), rehoming: addDuration(rehoming, nowUs - sinceUs) };
}
