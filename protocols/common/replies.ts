/** Helpers that send a reply or end an operation, and return the unchanged state. */
import type { Context, OperationId, ProtocolTypes, RequestId } from '../../sim/protocol.ts';

type Refusing = { complete(id: OperationId, outcome: { kind: 'failed'; reason: string }): void };

export function reply<S, P extends ProtocolTypes>(state: S, id: RequestId, message: P['Message'], ctx: Context<P>): S {
  ctx.reply(id, message);
  return state;
}

export function complete<S, P extends ProtocolTypes>(
  state: S,
  id: OperationId,
  outcome: P['Outcome'],
  ctx: Context<P>,
): S {
  ctx.complete(id, outcome);
  return state;
}

export function fail<S>(state: S, id: OperationId, reason: string, ctx: Refusing): S {
  ctx.complete(id, { kind: 'failed', reason });
  return state;
}
