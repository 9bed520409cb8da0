# Shows: n3 is cut off for longer than its metadata may be used, and is asked which peers are there.
system: gossip
duration: 6m
nodes: 6
config: { maxAge: 30s }
network: { latency: { exponential: 50ms } }
workload: { whoIsThere: { rate: 1/s, by: n3 } }
faults: { at: 1m, isolate: { nodes: n3, for: 2m } }
