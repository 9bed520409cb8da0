/** The time limits within the properties, and when they first began to count. */

import { forEach } from '../../common/trie.ts';
import type { GossipConfig } from '../setup/config.ts';
import type { GossipWorld } from '../types.ts';
import { countOlderHolders, type OriginHistory } from './ground-truth.ts';
import { at } from './sequence.ts';
import type { JudgeState } from './state.ts';

/** Metadata of this age has expired and was deleted everywhere. Null if nothing expires. */
export function ageBoundUs({ expiryUs, t4Us, slackUs }: GossipConfig): number | null {
  return expiryUs === null ? null : expiryUs + t4Us + slackUs;
}

export const deletionBoundUs = ({ expiryUs, t4Us, spreadBoundUs }: GossipConfig) =>
  (expiryUs ?? 0) + t4Us + spreadBoundUs;

export const suspicionBoundUs = ({ suspicionUs, spreadBoundUs }: GossipConfig) => (suspicionUs ?? 0) + spreadBoundUs;

/** When the second peer first published: from then on, a version certainly had somewhere to go. */
export function findFirstSpreadUs(_world: GossipWorld, judgeState: JudgeState): number | undefined {
  const timesUs = listOrigins(judgeState).map(({ made }) => at(made, 0).madeAtUs);
  const [firstUs, secondUs = firstUs] = timesUs.sort((a, b) => a - b);
  return secondUs;
}

/** The first restart, unless all peers have heard of one. */
export function findUnheardRestartUs(_world: GossipWorld, judgeState: JudgeState): number | undefined {
  const restarted = listOrigins(judgeState).filter(({ ownIndex, firstOfLife }) => ownIndex >= 0 && firstOfLife > 0);
  if (restarted.some((truth) => countOlderHolders(truth, truth.firstOfLife) === 0)) return undefined;
  return restarted.map(({ made, firstOfLife }) => at(made, firstOfLife).madeAtUs).sort((a, b) => a - b)[0];
}

/** The first death, if the check would fail without its time limit. */
export function waitingSince(check: (world: GossipWorld, judgeState: JudgeState, boundUs: number) => unknown) {
  return (world: GossipWorld, judgeState: JudgeState): number | undefined => {
    let firstUs = Infinity;
    forEach(judgeState.endedAtUs, (us) => {
      firstUs = Math.min(firstUs, us);
    });
    return check(world, judgeState, 0) === null ? undefined : firstUs;
  };
}

function listOrigins({ origins }: JudgeState): readonly OriginHistory[] {
  const all: OriginHistory[] = [];
  forEach(origins, (truth) => all.push(truth));
  return all.filter(({ made }) => made.length > 0);
}
