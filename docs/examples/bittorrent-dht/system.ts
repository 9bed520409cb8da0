// Every node of `peer.ts` must join the DHT.
import { type HostTypes, hosted, type SystemTypes } from 'peerscope/hosted';
import { defineSystem, eachLive } from 'peerscope/protocol';

export interface PeerTypes extends HostTypes {
  Config: { readonly retriesBootstrap: boolean };
  View: { readonly isReady: boolean; readonly contacts: number };
}

export const bittorrentDht = defineSystem<SystemTypes<PeerTypes>>()({
  name: 'bittorrent-dht',
  roles: { peer: hosted(new URL('./peer.ts', import.meta.url)) },
  variants: {
    plain: { description: 'The library as it is.', traits: { retriesBootstrap: false } },
    retrying: { description: 'A node without contacts pings the bootstrap node.', traits: { retriesBootstrap: true } },
  },
  properties: {
    joined: {
      description: 'Every node has a contact in its routing table.',
      check: (world) => eachLive(world, ({ state }) => (state.view.contacts === 0 ? 'has no contact' : null)),
    },
  },
});
