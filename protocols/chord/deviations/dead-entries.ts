/** Two ways in which a lookup leaves a dead peer in the tables. The paper's lookup drops it. */

import { NO_PROCESS } from '../../../sim/protocol.ts';
import { replaceFinger } from '../tables.ts';
import type { Deviation } from '../types.ts';

/** The setting `deadEntries: keep`, to measure lookups without any repair: no peer is told. */
export const keptDeadEntries: Deviation = (base) => ({
  askAgain: (state, lookup, _dead, ctx) => base.askAgain(state, lookup, NO_PROCESS, ctx),
});

/**
 * `correct` and `described` change the successor list only in their own routines, so a lookup drops
 * only fingers. While the successor stays, the low fingers must stay too.
 */
export const keptDeadSuccessors: Deviation = () => ({
  dropEntry: (state, dead) =>
    dead === NO_PROCESS || state.successors[0]?.address === dead ? state : replaceFinger(state, dead, null),
});
