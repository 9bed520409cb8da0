// Each node runs bittorrent-dht on its own UDP socket. The host only supplies names, and takes the view.
import DHT from 'bittorrent-dht';
import type { Host } from 'peerscope/hosted';
import type { PeerTypes } from './system.ts';

const PORT = 6881;

export default function start(host: Host<PeerTypes>): void {
  const [first] = host.nodes;
  // Without `bootstrap`, the library would ask for public routers, whose names do not resolve here.
  const dht = new DHT({ bootstrap: host.name === first ? false : [`${first}:${PORT}`] });
  dht.listen(PORT);
  if (host.config.retriesBootstrap && host.name !== first)
    setInterval(() => dht.nodes.count() === 0 && dht.addNode({ host: first, port: PORT }), 5000);
  host.view(() => ({ isReady: dht.ready === true, contacts: dht.nodes.count() }));
}
