# Shows: supernodes as described send clients to wrong places; the hardened variant does not.
system: supernode
variant: described
nodes: 12
duration: 1m
config: { supernodes: 3, catalogue: 40, filesPerNode: 4 }
network: { latency: { uniform: [10ms, 200ms] } }
workload:
  - find: { rate: 10/s, from: 3s }
expect:
  - no wrong location: always
