/** A client sends writes to the head and reads to the tail. Before each retry, it asks the master for the chain. */
import { type Context, defineMachine, type OperationId } from 'peerscope/protocol';
import { firstView } from './master.ts';
import type { ChainTypes, View } from './types.ts';

export interface ClientState {
  readonly role: 'client';
  readonly view: View;
  /** The operation that it waits for. */
  readonly call: Call | null;
}
type Types = ChainTypes<ClientState>;
type Call = Readonly<{ id: OperationId; operation: Types['Operation']; tries: number }>;

export const client = defineMachine<Types>({
  start: (_boot, _saved, ctx) => ({ role: 'client', view: firstView(ctx.config), call: null }),
  onOperation: (state, { id, operation }, ctx) => attempt(state, { id, operation, tries: 0 }, ctx),
  onTimer(state, _input, ctx) {
    const { call } = state;
    if (call === null) return state;
    ctx.send(ctx.config.master, { kind: 'ask' });
    if (call.tries < ctx.config.tries) return attempt(state, call, ctx);
    ctx.complete(call.id, { kind: 'timeout' });
    return { ...state, call: null };
  },
  onDatagram(state, { message }, ctx) {
    const { view, call } = state;
    if (message.kind === 'view') return message.view.epoch > view.epoch ? { ...state, view: message.view } : state;
    if (message.kind !== 'result' || message.op !== call?.id) return state;
    ctx.cancelTimer('retry');
    ctx.complete(call.id, call.operation.kind === 'read' ? { kind: 'value', value: message.value } : { kind: 'done' });
    return { ...state, call: null };
  },
});

function attempt(state: ClientState, call: Call, ctx: Context<Types>): ClientState {
  const { chain } = state.view;
  const { address } = chain[call.operation.kind === 'read' ? chain.length - 1 : 0];
  ctx.send(address, { ...call.operation, op: call.id });
  ctx.setTimer({ kind: 'retry' }, ctx.config.retry);
  return { ...state, call: { ...call, tries: call.tries + 1 } };
}
