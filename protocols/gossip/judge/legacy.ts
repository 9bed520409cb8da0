/** How the judge of earlier versions counted. Only their runs use it. */
import { type Address, isCorrected } from '../../../sim/protocol.ts';
import { addDuration } from '../../common/durations.ts';
import { get, remove, set } from '../../common/trie.ts';
import { before } from '../../common/versioned.ts';
import { find } from '../by-origin.ts';
import type { PeerState } from '../state.ts';
import type { GossipWorld } from '../types.ts';
import type { JudgeState } from './state.ts';

/** A mistake also ended when the suspect's entry expired. At first, it began by the peer's own clock. */
export const trackTrust = before(
  'missingCasesCount',
  (
    judgeState: JudgeState,
    peer: Address,
    was: PeerState,
    is: PeerState,
    { config, nowUs }: GossipWorld,
  ): JudgeState => {
    let { mistakes, mistakenSinceUs } = judgeState;
    for (const { origin, sinceUs: ownSinceUs } of was.suspects) {
      const times = get(mistakenSinceUs, origin) ?? null;
      const sinceUs = isCorrected(config, 'downtimeIsNoMistake') ? get(times, peer) : ownSinceUs;
      if (sinceUs === undefined || find(is.suspects, origin) || get(judgeState.endedAtUs, origin) !== undefined)
        continue;
      mistakes = addDuration(mistakes, Math.max(0, nowUs - sinceUs));
      mistakenSinceUs = set(mistakenSinceUs, origin, remove(times, peer));
    }
    return mistakes === judgeState.mistakes ? judgeState : { ...judgeState, mistakes, mistakenSinceUs };
  },
);
