// All nodes of `peer.ts` subscribe to one topic, so each must learn of another subscriber.
import { type HostTypes, hosted, type SystemTypes } from 'peerscope/hosted';
import { defineSystem, eachLive, settings } from 'peerscope/protocol';

export interface PeerTypes extends HostTypes {
  Outcome: { readonly kind: string; readonly reason?: string };
  /** Null while libp2p starts. */
  View: { readonly connections: number; readonly subscribers: number; readonly received: number } | null;
}

export const libp2p = defineSystem<SystemTypes<PeerTypes>>()({
  name: 'libp2p',
  roles: { peer: hosted(new URL('./peer.ts', import.meta.url)) },
  operations: {
    publish: {
      description: 'Publish a message on the topic.',
      plural: 'publications',
      arguments: settings({}),
      make: () => ({ kind: 'publish' }),
    },
  },
  properties: {
    'can publish': {
      description: 'Every node knows another subscriber.',
      check: (world) =>
        eachLive(world, ({ state: { view } }) => {
          if (!view?.connections) return 'has no connection';
          return view.subscribers === 0 ? 'is connected, but knows no subscriber' : null;
        }),
    },
  },
});
