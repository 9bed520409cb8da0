/** Counts missed health checks from the inputs of the supernodes, because their own counts may be wrong. */
import type { Address, Input } from '../../../sim/protocol.ts';
import { get, remove, set } from '../../common/trie.ts';
import type { CheckTag, SupernodeTypes } from '../types.ts';
import type { SupernodeWorld } from './ground-truth.ts';
import type { JudgeState } from './state.ts';

export function observeHealthCheck(
  judgeState: JudgeState,
  supernode: Address,
  input: Input<SupernodeTypes>,
  world: SupernodeWorld,
): JudgeState {
  if (input.kind !== 'reply' && input.kind !== 'failure') return judgeState;
  // A modification may have tags of its own.
  const tag = input.tag as CheckTag | null | undefined;
  if (tag?.kind !== 'check') return judgeState;
  const before = countMisses(judgeState, supernode, tag.node);
  const after = input.kind === 'failure' ? before + 1 : 0;
  if (after === before) return judgeState;
  // A check from before the node has registered again does not count.
  const { state } = world.process(supernode);
  const isCurrent = state.role === 'supernode' && get(state.registrations, tag.node)?.number === tag.registration;
  return isCurrent ? withMisses(judgeState, supernode, tag.node, after) : judgeState;
}

export function countMisses({ misses }: JudgeState, supernode: Address, node: Address): number {
  return get(get(misses, supernode) ?? null, node) ?? 0;
}

export function withMisses(judgeState: JudgeState, supernode: Address, node: Address, count: number): JudgeState {
  const own = get(judgeState.misses, supernode) ?? null;
  const next = count === 0 ? remove(own, node) : set(own, node, count);
  return { ...judgeState, misses: set(judgeState.misses, supernode, next) };
}
