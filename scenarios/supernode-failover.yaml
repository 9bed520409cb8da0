# Shows: failover: when a supernode goes down, its nodes use the next one of their list, and their searches continue.
# Look at: supernode-1, whose host goes down forever at 1m. Its nodes notice this with their next search, or after
#   fifteen seconds without a health check. They register with supernode-2, and repeat the current search there.
# Expect: no search fails, and within half a minute every live node is registered. Until then two searches miss a file
#   of a live node that is not registered yet (false negatives). With `--set variant=described` every search that needs
#   supernode-1 fails to the end, and these expectations fail.
title: A supernode goes down
system: supernode
variant: hardened
seed: 5
duration: 4m
nodes: 12
config: { supernodes: 3, catalogue: 40, filesPerNode: 4, phase: together }
network: { latency: { uniform: [20ms, 60ms] } }
faults:
  - { at: 1m, crashHost: supernode-1 }
workload:
  - find: { rate: 2/s, from: 5s }
expect:
  - no wrong location: always
  - every live node registered: stable within 30s of the last fault
  - indexes accurate: stable within 30s of the last fault
  - finds failed: 0%
  - finds correct: { at least: 99% }
