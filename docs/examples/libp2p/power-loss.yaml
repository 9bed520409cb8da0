title: Hosts of libp2p lose power, and reboot
system: libp2p
duration: 1m
nodes: 3
network: { latency: { uniform: [10ms, 40ms] } }
faults: { rate: 0.3/s, from: 3s, until: 15s, crashHost: { nodes: any 1, restart: after 1s } }
expect: { can publish: stable after 50s }
