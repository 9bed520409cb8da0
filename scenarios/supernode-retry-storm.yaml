# Shows: a retry storm in the hardened variant: one pause overloads the supernodes for good (a metastable failure).
# Look at: 30s to 40s, when the supernodes are paused. Before, they are busy for about 60% of the time. Afterwards,
#   retransmitted queries and failovers keep their queues full, and so cause further timeouts.
# Expect: finds still fail half a minute after the pause, under the same load. With `--set faults=` all are correct.
title: A retry storm at the supernodes
system: supernode
variant: hardened
duration: 100s
nodes: 30
config: { supernodes: 3, phase: together }
network: { latency: 5ms }
processing: { nodes: supernode, time: 20ms }
workload:
  - find: { rate: 8/s, from: 10s }
faults:
  - { at: 30s, pause: { nodes: supernode, for: 10s } }
measure: { from: 70s }
expect:
  - finds correct: { at most: 90% }
  - utilization: { min: { at least: 95% } }
