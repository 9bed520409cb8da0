// Each node runs libp2p with TCP, Noise, Yamux and gossipsub, and subscribes to one topic.
import { createHash } from 'node:crypto';
import { lookup } from 'node:dns/promises';
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys';
import { gossipsub } from '@libp2p/gossipsub';
import { identify } from '@libp2p/identify';
import { noise } from '@libp2p/noise';
import { ping } from '@libp2p/ping';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { multiaddr } from '@multiformats/multiaddr';
import { createLibp2p } from 'libp2p';
import type { Host } from 'peerscope/hosted';
import type { PeerTypes } from './system.ts';

const PORT = 4001;
const TOPIC = 'news';

export default async function start(host: Host<PeerTypes>): Promise<void> {
  const node = await createLibp2p({
    // A node keeps its identity across restarts, as servers do.
    privateKey: await generateKeyPairFromSeed('Ed25519', createHash('sha256').update(host.name).digest()),
    addresses: { listen: [`/ip4/0.0.0.0/tcp/${PORT}`] },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    services: { identify: identify(), ping: ping(), pubsub: gossipsub() },
  });
  const { pubsub } = node.services;
  let received = 0;
  pubsub.addEventListener('message', () => received++);
  pubsub.subscribe(TOPIC);

  host.view(() => ({
    connections: node.getConnections().length,
    subscribers: pubsub.getSubscribers(TOPIC).length,
    received,
  }));
  host.onOperation(() =>
    pubsub.publish(TOPIC, Buffer.from('hello')).then(
      () => ({ kind: 'ok' }),
      (error) => ({ kind: 'failed', reason: error.message }),
    ),
  );

  // The others dial the first node whenever they have no connection.
  if (host.name === host.nodes[0]) return;
  const first = multiaddr(`/ip4/${(await lookup(host.nodes[0])).address}/tcp/${PORT}`);
  setInterval(() => {
    if (node.getConnections().length === 0) node.dial(first).catch((error) => console.log(`dial: ${error.message}`));
  }, 1000);
}
