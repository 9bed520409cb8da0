// Peers that edit one text with `provider.ts`. They must all end with the same text.
import { hosted, type SystemTypes } from 'peerscope/hosted';
import { defineSystem, liveProcesses, settings } from 'peerscope/protocol';
import type { PeerTypes } from './provider.ts';

export const yjs = defineSystem<SystemTypes<PeerTypes>>()({
  name: 'yjs',
  roles: { peer: hosted(new URL('./provider.ts', import.meta.url)) },
  variants: {
    once: { description: 'A peer asks for missing updates only when it starts.', traits: { resyncs: false } },
    fixed: { description: 'A peer asks for missing updates every 2 s.', traits: { resyncs: true } },
  },
  operations: {
    type: {
      description: 'Insert a letter at a random place.',
      arguments: settings({}),
      make: (_, { index }) => ({ kind: 'type', letter: 'abcdefghijklmnopqrstuvwxyz'[index(26)] }),
    },
  },
  properties: {
    converged: {
      description: 'All peers have the same text.',
      check(world) {
        const texts = liveProcesses(world).map(({ state }) => `"${state.view.text}"`);
        return new Set(texts).size <= 1 ? null : `the texts are ${texts.join(', ')}`;
      },
    },
  },
});
