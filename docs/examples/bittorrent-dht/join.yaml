title: Five nodes of bittorrent-dht join over lossy links
system: bittorrent-dht
duration: 10m
nodes: 5
network: { latency: { uniform: [10ms, 40ms] }, loss: 10% }
expect: { joined: eventually by 9m }
