/** The bugs of earlier versions, which only their runs use, and deprecated parts. */
import { keepKinds } from '../common/legacy-reactions.ts';
import { before } from '../common/versioned.ts';
import { filesOf } from './queries.ts';
import type { PeerState, Quorum } from './state.ts';
import { CYCLE } from './timers.ts';
import type { GossipContext, GossipNote } from './types.ts';

/** A quorum write was kept only in memory. */
export const saveCopy = before('quorumsTolerateFailures', (state: PeerState) => state);

/** A quorum did not replace a member that failed. */
export const listUnasked = before('quorumsTolerateFailures', () => []);

/** A write returned the writer's latest version, and not the version that it wrote. */
export const makeOutcome = before('quorumsTolerateFailures', (state: PeerState, quorum: Quorum, ctx: GossipContext) =>
  filesOf(state, quorum.about, ctx),
);

/** A peer waited a whole period before it pushed a new rumor, also with `phase: random`. */
export const startCycles = before('pushHasPhase', (ctx: GossipContext) => ctx.setTimer(CYCLE, ctx.config.t2Us));

/** @deprecated Reports use `describe.changes`. */
export const reaction = keepKinds<GossipNote>(['expired', 'suspected', 'trusted']);
