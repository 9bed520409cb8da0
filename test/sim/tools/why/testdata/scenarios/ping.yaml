# Shows: a lost packet looks like a dead peer.
system: ping
duration: 1m
nodes: 5
network: { loss: 5%, requests: { transport: udp } }
workload: { check: { rate: 1/s } }
