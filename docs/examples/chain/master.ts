/**
 * The master decides which servers form the chain. It removes those whose heartbeats have stopped,
 * and appends spares, one at a time. Its state is in memory only, so it must not crash.
 */
import { type Address, type Context, defineMachine } from 'peerscope/protocol';
import type { ChainTypes, Member, View } from './types.ts';

export interface MasterState {
  readonly role: 'master';
  readonly view: View;
  /** By address: when its last heartbeat arrived. */
  readonly seenUs: Readonly<Record<Address, number>>;
  /** The new tail, until it has copied the data. */
  readonly syncing: Address | null;
}
type Types = ChainTypes<MasterState>;

/** All processes know the first chain. */
export function firstView({ servers, length }: Types['Config']): View {
  return { epoch: 0, chain: servers.slice(0, length).map((address) => ({ address, born: 0, since: 0 })) };
}

export const master = defineMachine<Types>({
  start(_boot, _saved, ctx) {
    ctx.setTimer({ kind: 'tick' }, ctx.config.beat);
    return { role: 'master', view: firstView(ctx.config), seenUs: {}, syncing: null };
  },
  onTimer(state, { timer }, ctx) {
    ctx.setTimer(timer, ctx.config.beat);
    const { view, seenUs, syncing } = state;
    const rest = view.chain.filter(({ address }) => ctx.nowUs - (seenUs[address] ?? 0) < ctx.config.suspect);
    // The last servers that have the data stay: they may only be cut off.
    if (rest.length === view.chain.length || rest.every(({ address }) => address === syncing)) return state;
    return reconfigure(state, rest, rest.some(({ address }) => address === syncing) ? syncing : null, ctx);
  },
  onDatagram(state, { from, message }, ctx) {
    const isBeat = message.kind === 'beat';
    const next = isBeat ? onBeat(state, from, message, ctx) : state;
    ctx.send(from, { kind: 'view', view: next.view, beatUs: isBeat ? message.atUs : null });
    return next;
  },
});

type Beat = Extract<Types['Message'], { kind: 'beat' }>;

function onBeat(state: MasterState, from: Address, { born, readySince }: Beat, ctx: Context<Types>): MasterState {
  const { view, syncing } = state;
  const heard = { ...state, seenUs: { ...state.seenUs, [from]: ctx.nowUs } };
  const member = view.chain.find(({ address }) => address === from);
  if (member === undefined) {
    if (view.chain.length >= ctx.config.length || syncing !== null) return state;
    return reconfigure(heard, [...view.chain, { address: from, born, since: view.epoch + 1 }], from, ctx);
  }
  // After a restart, the server has lost its data. It must time out before it can join again.
  if (member.born !== born) return state;
  return syncing === from && readySince === member.since ? { ...heard, syncing: null } : heard;
}

function reconfigure(state: MasterState, chain: readonly Member[], syncing: Address | null, ctx: Context<Types>) {
  const view = { epoch: state.view.epoch + 1, chain };
  ctx.note(`epoch ${view.epoch}: the chain is ${chain.map(({ address }) => address).join(' → ')}`);
  for (const { address } of chain) ctx.send(address, { kind: 'view', view, beatUs: null });
  return { ...state, view, syncing };
}
