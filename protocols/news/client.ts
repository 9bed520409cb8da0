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
import { isAreaOperation, type Operation, type Outcome, type StatementResult } from './database/statements.ts';
import { tryNextAgent } from './gateway.ts';
import { mayBeExecuted, type Unavailable, unavailable } from './messages.ts';
import type { ClientBoot, ClientDurable, ClientState } from './state.ts';
import type { Attempt, ClientContext, ClientTag, ClientTypes } from './types.ts';

/** The id for operations of the client itself: its login or registration. */
export const OWN: OperationId = -1;

function start({ opening, ...boot }: ClientBoot, durable: ClientDurable | null, ctx: ClientContext): ClientState {
  const incarnation = (durable?.incarnation ?? 0) + 1;
  const unsaved = trySave({ incarnation }, ctx) ? {} : { isUnsaved: true };
  // Spreads the clients over the agents.
  const agent = ctx.self % boot.agents.length;
  const state: ClientState = {
    ...boot,
    ...unsaved,
    token: null,
    agent,
    incarnation,
    nextNumber: 1,
    open: [],
    ended: 0,
  };
  if (opening === null) return state;
  return begin(state, OWN, { kind: durable === null ? opening : 'login' }, ctx);
}

export const client = defineMachine<ClientTypes>({
  start,
  onFailure: (state, { to, tag, reason }, ctx) =>
    tryAgain(state, tag, to, unavailable(tag.kind === 'perform' && mayBeExecuted(reason), undefined, ctx.config), ctx),
  onTimer: (state, { timer }, ctx) => ask(state, timer.attempt, ctx),
  onOperation: (state, input, ctx) => begin(state, input.id, input.operation, ctx),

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
    if (!ctx.save({ incarnation: state.incarnation }))
      return tryAgain(state, { kind: 'ask', attempt }, ctx.self, unavailable(false, 'clientDiskFull', ctx.config), ctx);
    return ask({ ...state, isUnsaved: false }, attempt, ctx);
  }
  const { operation, offer, avoid } = attempt;
  const agent = state.agents[state.agent];
  if (isAreaOperation(operation) && offer === null) {
    const message = { kind: 'ask', area: operation.area, avoid: avoid?.commission ?? null } as const;
    ctx.request(agent, message, { kind: 'ask', attempt }, ctx.config.clientTimeoutUs);
  } else perform(state, attempt, offer?.node ?? agent, ctx);
  return state;
}

function perform(state: ClientState, attempt: Attempt, to: Address, ctx: ClientContext): void {
  const { user, token, incarnation, open } = state;
  const { id, operation, number } = attempt;
  const { traits, clientTimeoutUs } = ctx.config;
  const key = traits.idempotencyKeys ? { client: ctx.self, incarnation, number, below: open[0] } : null;
  const request = { session: { user, token }, operation, key, id };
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
    return id === OWN ? begin(ended, OWN, operation, ctx) : ended;
  }
  const back = traits.goesBackToAgent ? { offer: null, avoid: offer ?? attempt.avoid } : {};
  const again = { ...attempt, unsure, retries: retries + 1, ...back };
  ctx.setTimer({ kind: 'retry', attempt: again }, retryAfterUs, attempt.number);
  return state;
}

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
      return end(state, attempt, { kind: 'news', news: answer.news, ...answered }, ctx);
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
