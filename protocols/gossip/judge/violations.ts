/** What the checks of the properties share: the search for the first peer that violates one. */
import { type Address, formatDuration, type ProcessView, type Violation } from '../../../sim/protocol.ts';
import { forEach } from '../../common/trie.ts';
import type { GossipTypes, GossipWorld } from '../types.ts';
import type { JudgeState } from './state.ts';

export function firstPeer(
  world: GossipWorld,
  broken: (peer: ProcessView<GossipTypes>) => Violation | null,
): Violation | null {
  for (let address = 0; address < world.size; address++) {
    if (!world.alive(address)) continue;
    const found = broken(world.process(address));
    if (found !== null) return found;
  }
  return null;
}

export function firstDead({ endedAtUs }: JudgeState, broken: (dead: Address, endedAtUs: number) => Violation | null) {
  let found: Violation | null = null;
  forEach(endedAtUs, (us, dead) => {
    found ??= broken(Number(dead), us);
  });
  return found;
}

export function ago({ nowUs }: GossipWorld, us: number): string {
  return `${formatDuration(nowUs - us)} ago`;
}
