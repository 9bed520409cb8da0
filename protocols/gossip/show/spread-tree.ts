/** The tree along which the traced version of an origin has spread: who got it first from whom. */
import type { Address, Scene } from '../../../sim/protocol.ts';
import { get } from '../../common/trie.ts';
import { EMPTY_HISTORY } from '../judge/ground-truth.ts';
import type { JudgeState } from '../judge/state.ts';
import { listDeliveries } from '../judge/trace.ts';

export function buildSpreadTree(origin: Address, { origins }: JudgeState): Scene['tree'] {
  const createBranch = (process: Address) => ({ process, children: [] as NonNullable<Scene['tree']>[] });
  const branches = new Map([[origin, createBranch(origin)]]);
  for (const { from, to } of listDeliveries(get(origins, origin) ?? EMPTY_HISTORY)) {
    // A peer that has restarted can get the same version again.
    if (branches.has(to)) continue;
    const branch = createBranch(to);
    branches.get(from)?.children.push(branch);
    branches.set(to, branch);
  }
  return branches.get(origin);
}
