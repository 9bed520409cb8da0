# Shows: the detection time of a supernode's failure detector. It probes each node every T = 5 s, with a timeout of 1 s,
#   and removes the node after k = 2 missed checks.
# Look at: the time from a crash to the removal of the node. The crash comes at any time between two checks, so the
#   first missed check comes half a period later on average.
# Expect: 2.5 s - 50 ms + 5 s + 1 s = 8.45 s, for a delay of 50 ms.
title: Detection of dead nodes
system: supernode
variant: described
seed: 1
nodes: 300
duration: 10m
config: { supernodes: 1, filesPerNode: 0, phase: together }
network: { latency: 50ms, requests: { transport: udp } }
churn: { crashes: 0.5/s, from: 30s, until: 9m }
expect:
  - detection time mean: { between: [8.2s, 8.7s] }
  - false removals: 0
