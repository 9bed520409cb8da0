/** The two layers as one state machine. Each has its own part of the state, and its own messages and timers. */
import { type Address, defineMachine, type ProtocolTypes } from 'peerscope/protocol';
import type { HyParViewTypes, Views } from './hyparview.ts';
import * as hyparview from './hyparview.ts';
import type { PlumtreeTypes, Tree } from './plumtree.ts';
import * as plumtree from './plumtree.ts';

interface State {
  readonly views: Views;
  readonly tree: Tree;
}

export interface Types extends ProtocolTypes {
  Boot: { readonly contact: Address | null; readonly delayUs: number };
  Config: HyParViewTypes['Config'] & PlumtreeTypes['Config'] & { readonly joinOver: number };
  State: State;
  Message: HyParViewTypes['Message'] | PlumtreeTypes['Message'];
  Timer: HyParViewTypes['Timer'] | PlumtreeTypes['Timer'];
  Operation: { readonly kind: 'broadcast' };
  Outcome: { readonly kind: 'sent' };
}

/** The only place where the layers meet: the upper one learns of each change of the active view. */
function withViews(state: State, views: Views): State {
  if (views === state.views) return state;
  const isSame = views.active === state.views.active;
  return { views, tree: isSame ? state.tree : plumtree.onNeighbours(state.tree, views.active) };
}

const withTree = (state: State, tree: Tree): State => (tree === state.tree ? state : { views: state.views, tree });

export const peer = defineMachine<Types>({
  start: ({ contact, delayUs }, _saved, ctx) => ({
    views: hyparview.start(contact, delayUs, ctx),
    tree: plumtree.NO_TREE,
  }),
  onTimer(state, { timer }, ctx) {
    if (timer.kind === 'missing') return withTree(state, plumtree.onMissing(state.tree, timer.id, ctx));
    return withViews(state, hyparview.onRound(state.views, ctx));
  },
  onDatagram(state, { from, message }, ctx) {
    if (plumtree.owns(message)) return withTree(state, plumtree.onMessage(state.tree, from, message, ctx));
    return withViews(state, hyparview.onMessage(state.views, from, message, ctx));
  },
  onDisconnect: (state, input, ctx) => withViews(state, hyparview.onDisconnect(state.views, input, ctx)),
  onOperation(state, { id }, ctx) {
    ctx.complete(id, { kind: 'sent' });
    return withTree(state, plumtree.broadcast(state.tree, id, ctx));
  },
});
