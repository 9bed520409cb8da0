/**
 * A client acts for one user. For an operation in an area it asks an agent which service serves the
 * area, then sends the request there. It sends other operations to the agent.
 *
 * If a request fails, the client tries again after a pause, until `giveUpAfter`. As described, it
 * always uses the same service, even a dead one, and the same agent. It repeats requests that may
 * have been executed: the double publication. Hardened, it asks for another service and changes to
 * another agent, and all tries of one operation have the same key.
 *
 * A key consists of the client's incarnation, the request's number, and the number below which all
 * requests have ended. The database can forget the answers to those (RIFL: Lee et al., SOSP 2015).
 */

import { type Address, defineMachine, type OperationId } from '../../sim/protocol.ts';
import { trySave } from '../common/disk.ts';
import { versioned } from '../common/versioned.ts';
import { isAreaOperation, type Operation, type Outcome, type StatementResult } from './database/statements.ts';
import { tryNextAgent } from './gateway.ts';
import * as legacy from './legacy.ts';
import { mayBeExecuted, type Unavailable, unavailable } from './messages.ts';
import { drawRetryDelayUs } from './overload.ts';
import { cursorOf, toDurable, usesCursors, withCursor } from './read-cursor.ts';
import type { Attempt, ClientBoot, ClientDurable, ClientState, ReadResult } from './state.ts';
import type { ClientContext, ClientTag, ClientTypes } from './types.ts';

/** The id for operations of the client itself: its login or registration. */
export const OWN: OperationId = -1;

function start({ opening, ...boot }: ClientBoot, durable: ClientDurable | null, ctx: ClientContext): ClientState {
  const disk = { ...durable, incarnation: (durable?.incarnation ?? 0) + 1 };
  const unsaved = trySave(disk, ctx) ? {} : { isUnsaved: true };
  // Spreads the clients over the agents.
  const agent = ctx.self % boot.agents.length;
  const state: ClientState = {
    ...boot,
    ...unsaved,
    token: null,
    agent,
    ...disk,
    nextNumber: 1,
    open: [],
    ended: 0,
  };
  if (opening === null) return state;
  return begin(state, OWN, { kind: durable === null ? opening : 'login' }, ctx);
}

export const client = defineMachine<ClientTypes>({
  start,
  onTimer: (state, { timer }, ctx) => ask(state, timer.attempt, ctx),
  onOperation: (state, input, ctx) => begin(state, input.id, input.operation, ctx),

  onFailure(state, { to, tag, reason }, ctx) {
    const isUnsure = tag.kind === 'poll' || (tag.kind === 'perform' && mayBeExecuted(reason));
    return tryAgain(state, tag, to, unavailable(isUnsure, undefined, ctx.config), ctx);
  },

  onReply(state, { from, message, tag }, ctx) {
    const { attempt } = tag;
    switch (message.kind) {
      case 'offer':
        return ask(state, { ...attempt, offer: { commission: message.commission, node: message.node } }, ctx);
      case 'answer':
        // The agent says that the area does not exist, but an earlier try may have been executed
        // before it was deleted. The database knows by the key, so the client asks a node.
        if (tag.kind === 'ask' && attempt.unsure && attempt.avoid !== null) {
          return ask(state, { ...attempt, offer: attempt.avoid }, ctx);
        }
        return onResult(state, attempt, message.answer, from, ctx);
      case 'working':
        ctx.request(from, { ...message, kind: 'poll' }, { kind: 'poll', attempt }, ctx.config.clientTimeoutUs, 'idle');
        return state;
      case 'unavailable':
        return tryAgain(state, tag, from, message, ctx);
      default:
        return state;
    }
  },
});

function begin(state: ClientState, id: OperationId, operation: Operation, ctx: ClientContext): ClientState {
  const { nextNumber: number, open, token } = state;
  return ask(
    { ...state, nextNumber: number + 1, open: [...open, number] },
    { id, operation, number, sinceUs: ctx.nowUs, retries: 0, avoid: null, offer: null, unsure: false, token },
    ctx,
  );
}

/** Sends the request to the service that the agent offered, or asks the agent first. */
function ask(state: ClientState, attempt: Attempt, ctx: ClientContext): ClientState {
  if (state.isUnsaved === true && ctx.config.traits.idempotencyKeys) {
    // After a restart it would use the same keys again, and get the answers to other requests.
    if (!ctx.save(toDurable(state)))
      return tryAgain(state, { kind: 'ask', attempt }, ctx.self, unavailable(false, 'clientDiskFull', ctx.config), ctx);
    return ask({ ...state, isUnsaved: false }, attempt, ctx);
  }
  const { operation, offer, avoid, failed } = attempt;
  const agent = state.agents[state.agent];
  if (isAreaOperation(operation) && offer === null) {
    const message = {
      kind: 'ask',
      area: operation.area,
      avoid: avoid?.commission ?? null,
      ...(failed && { failed }),
    } as const;
    ctx.request(agent, message, { kind: 'ask', attempt }, ctx.config.clientTimeoutUs);
  } else perform(state, attempt, offer?.node ?? agent, ctx);
  return state;
}

function perform(state: ClientState, attempt: Attempt, to: Address, ctx: ClientContext): void {
  const { user, token, incarnation, open } = state;
  const { id, operation, number } = attempt;
  const { traits, clientTimeoutUs } = ctx.config;
  const key = traits.idempotencyKeys ? { client: ctx.self, incarnation, number, below: open[0] } : null;
  const cursor = operation.kind === 'read' && usesCursors(traits) && { cursor: cursorOf(state, operation.area) };
  const request = { session: { user, token }, operation, key, id, ...cursor };
  ctx.request(to, { kind: 'perform', request }, { kind: 'perform', attempt }, clientTimeoutUs, 'idle');
}

/** A request has failed: tries again after a pause, or gives up. */
function tryAgain(
  before: ClientState,
  tag: ClientTag,
  failedAt: Address,
  failure: Unavailable,
  ctx: ClientContext,
): ClientState {
  const { traits, retryAfterUs, giveUpAfterUs } = ctx.config;
  const { attempt } = tag;
  const { id, operation, offer, retries } = attempt;
  const wasAgent = tag.kind === 'ask' || offer === null;
  const state = wasAgent ? tryNextAgent(before, failedAt, ctx) : before;
  const unsure = attempt.unsure || failure.executed === 'unknown';

  if (ctx.nowUs + retryAfterUs > attempt.sinceUs + giveUpAfterUs) {
    const at = offer === null ? 'agent' : 'node';
    const ended = end(
      state,
      attempt,
      { ...failure, kind: 'failed', at, executed: unsure ? 'unknown' : 'no', retries, by: null },
      ctx,
    );
    if (unsure && operation.kind === 'read' && usesCursors(traits)) return beginEpoch(ended, operation.area, ctx);
    return id === OWN ? begin(ended, OWN, operation, ctx) : ended;
  }
  const back = traits.goesBackToAgent ? leaveService(attempt, ctx) : {};
  const again = { ...attempt, unsure, retries: retries + 1, ...back };
  ctx.setTimer({ kind: 'retry', attempt: again }, drawRetryDelayUs(attempt, ctx), attempt.number);
  return state;
}

const leaveService = versioned(({ offer, failed = [] }: Attempt, _ctx: ClientContext): Partial<Attempt> => {
  return offer === null ? {} : { offer: null, avoid: offer, failed: [...failed, offer.commission] };
}, legacy.leaveService);

function onResult(
  state: ClientState,
  attempt: Attempt,
  answer: StatementResult,
  by: Address,
  ctx: ClientContext,
): ClientState {
  const { id, operation } = attempt;
  const answered = { retries: attempt.retries, by };
  switch (answer.kind) {
    case 'loggedIn':
      if (id === OWN) ctx.note({ kind: 'loggedIn', user: state.user });
      return end({ ...state, token: answer.token }, attempt, { kind: 'loggedIn', ...answered }, ctx);
    case 'done': {
      // The user may have logged in again since: that session continues.
      const isOut = operation.kind === 'logout' && state.token === attempt.token;
      return end(isOut ? { ...state, token: null } : state, attempt, { kind: 'done', ...answered }, ctx);
    }
    case 'news':
      return onNews(state, { attempt, answer, by }, ctx);
    case 'areas':
    case 'published':
      return end(state, attempt, { ...answer, ...answered }, ctx);
    case 'refused': {
      const ended = end(state, attempt, { ...answer, ...answered }, ctx);
      // Before a crash the client may have registered without learning it, or believed that it had
      // registered.
      const isMistaken = id === OWN && (answer.reason === 'user exists' || answer.reason === 'no such user');
      return isMistaken
        ? begin(ended, OWN, { kind: operation.kind === 'register' ? 'login' : 'register' }, ctx)
        : ended;
    }
    default:
      return state;
  }
}

function end(state: ClientState, { id, number }: Attempt, outcome: Outcome, ctx: ClientContext): ClientState {
  if (id !== OWN) {
    ctx.complete(id, outcome);
    ctx.note({ kind: 'ended', id, outcome });
  }
  return { ...state, open: state.open.filter((other) => other !== number), ended: state.ended + 1 };
}

// --- Reads, by the rules in `read-cursor.ts` ---

function onNews(state: ClientState, result: ReadResult, ctx: ClientContext): ClientState {
  const { attempt, answer, by } = result;
  const outcome: Outcome = { kind: 'news', news: answer.news, retries: attempt.retries, by };
  if (answer.after === undefined || attempt.operation.kind !== 'read') return end(state, attempt, outcome, ctx);
  const { area } = attempt.operation;
  const { epoch, received } = cursorOf(state, area);
  if (answer.after.epoch !== epoch) return readAgain(state, attempt, ctx);
  if (answer.after.received > received) return { ...state, early: [...(state.early ?? []), result] };
  if (answer.markUpTo === null) return end(state, attempt, outcome, ctx);
  const advanced = withCursor(state, area, { received: Math.max(received, answer.markUpTo) });
  if (ctx.save(toDurable(advanced))) return resumeEarly(end(advanced, attempt, outcome, ctx), ctx);
  return tryAgain(state, { kind: 'perform', attempt }, by, unavailable(true, 'clientDiskFull', ctx.config), ctx);
}

function beginEpoch(state: ClientState, area: string, ctx: ClientContext): ClientState {
  return resumeEarly(withCursor(state, area, { epoch: cursorOf(state, area).epoch + 1 }), ctx);
}

/** A cursor has changed, so the results that wait may be due, or obsolete. */
function resumeEarly({ early = [], ...state }: ClientState, ctx: ClientContext): ClientState {
  return early.reduce<ClientState>((now, result) => onNews(now, result, ctx), state);
}

/** The read needs a new key: for the old key, the database would repeat the obsolete result. */
function readAgain(state: ClientState, attempt: Attempt, ctx: ClientContext): ClientState {
  const number = state.nextNumber;
  const open = [...state.open.filter((other) => other !== attempt.number), number];
  return ask({ ...state, open, nextNumber: number + 1 }, { ...attempt, number, retries: attempt.retries + 1 }, ctx);
}
