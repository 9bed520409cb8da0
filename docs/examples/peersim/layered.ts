// Averaging on top of Cyclon: the upper layer takes its neighbours from the view of the lower one.
import { defineMachine, defineSystem, type ProtocolTypes } from 'peerscope/protocol';
import { type AveragingTypes, average, push, startAveraging, variance } from './averaging.ts';
import {
  type CyclonTypes,
  cyclonSettings,
  merge,
  requestShuffle,
  respondToShuffle,
  startCyclon,
  type View,
} from './cyclon.ts';

interface LayeredTypes extends ProtocolTypes {
  Config: CyclonTypes['Config'] & AveragingTypes['Config'];
  State: { readonly view: View; readonly value: number };
  Message: CyclonTypes['Message'] | AveragingTypes['Message'];
  Timer: CyclonTypes['Timer'] | AveragingTypes['Timer'];
  Tag: CyclonTypes['Tag'];
}

const peer = defineMachine<LayeredTypes>({
  start: (_boot, _saved, ctx) => ({ view: startCyclon(ctx), value: startAveraging(ctx) }),
  onTimer(state, { timer }, ctx) {
    if (timer.kind === 'shuffle') return { ...state, view: requestShuffle(state.view, ctx) };
    const neighbours = state.view.map(({ peer }) => peer);
    push(state.value, neighbours, ctx);
    return state;
  },
  onDatagram: (state, { from, message }, ctx) =>
    'value' in message ? { ...state, value: average(state.value, from, message, ctx) } : state,
  onRequest: (state, { id, message }, ctx) =>
    'entries' in message ? { ...state, view: respondToShuffle(state.view, id, message.entries, ctx) } : state,
  onReply: (state, { tag, message }, ctx) =>
    'entries' in message ? { ...state, view: merge(state.view, message.entries, tag, ctx) } : state,
});

export const layered = defineSystem<LayeredTypes>()({
  name: 'layered',
  settings: cyclonSettings,
  roles: { peer },
  metrics: { variance },
});
