/** Dispatches on the traits: to the paper's function, or to that of a variant. */
import * as paper from '../chord.ts';
import { isAlone, onRejoinResult } from '../maintenance/recovery.ts';
import { emitNote } from '../sending.ts';
import { isMember, type Peer, type PeerState } from '../state.ts';
import type { ChordContext, GoalHandlers, Requests, ResponseHandlers } from '../types.ts';
import * as correct from './correct.ts';
import * as described from './described.ts';

// Join

export function joinOrCreate(state: PeerState, attempt: number, ctx: ChordContext): PeerState {
  if (isMember(state) && !isAlone(state)) return state;
  if (state.bootstraps.length > 0) return paper.join(state, attempt, ctx);
  const mayCreate = !isMember(state) && !ctx.config.traits.startsFromPrincipals;
  return mayCreate ? paper.create(state, ctx) : emitNote(state, { kind: 'isolated' }, ctx);
}

export const onJoinLookupEnded: GoalHandlers['join'] = (state, found, ctx) => {
  if (state.phase === 'member' && isAlone(state)) return onRejoinResult(state, found, ctx);
  if (state.phase !== 'joining') return state;
  const { owner, predecessor } = found;
  const { attempt } = found.goal;
  // After a crash, the tables of others may still name this peer. Then it finds itself.
  if (owner === null || predecessor === null || owner.address === state.me.address)
    return paper.joinLater(state, attempt, ctx);
  if (ctx.config.traits.eagerMembership) return described.joinBefore(state, owner, attempt, ctx);
  if (ctx.config.traits.joinsWithList) return correct.joinAfter(state, predecessor, attempt, ctx);
  return paper.becomeMember(state, [owner], ctx);
};

// Stabilize and notify

function stabilizesAsPaper({ config: { traits } }: ChordContext): boolean {
  return traits.adoptsUnchecked && !traits.delaysQueries && !traits.padsList;
}

export function stabilize(state: PeerState, ctx: ChordContext, round = true): PeerState {
  return stabilizesAsPaper(ctx) ? paper.stabilize(state, ctx, round) : correct.stabilize(state, ctx, round);
}

export function notify(state: PeerState, other: Peer, ctx: ChordContext): PeerState {
  return ctx.config.traits.rectifies ? correct.rectify(state, other, ctx) : paper.notify(state, other, ctx);
}

export const requests = {
  ...described.requests,
  getNeighbours: (state, { id }, ctx) =>
    state.busy ? correct.delayQuery(state, id) : paper.replyWithNeighbours(state, id, ctx),
} satisfies Partial<Requests>;

export const responses = {
  ...paper.responses,
  ...described.responses,
  ...correct.responses,
  stabilize: (state, tag, answer, ctx) =>
    (stabilizesAsPaper(ctx) ? paper.onStabilizeResponse : correct.onStabilizeResponse)(state, tag, answer, ctx),
} satisfies Partial<ResponseHandlers>;
