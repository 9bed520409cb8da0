# Shows: forgotten nodes: a restarted supernode has an empty index, and its nodes never register again.
# Look at: supernode-1 at 1m: it restarts after three seconds, and its index stays empty to the end.
# Expect: as described, its nodes are never registered again, and over a quarter of the searches after the restart are
#   false negatives: a live node has the file all the time. With `--set variant=hardened` the nodes register again, and
#   these expectations fail.
title: A restart forgets all nodes
system: supernode
variant: described
seed: 4
duration: 5m
nodes: 12
config: { supernodes: 2, catalogue: 40, filesPerNode: 4, phase: together }
faults:
  - { at: 1m, crash: { nodes: supernode-1, restart: after 3s } }
workload:
  - find: { rate: 1/s, from: 5s }
expect:
  - every live node registered: permanently violated
  - indexes accurate: permanently violated
  - registered nodes: 6
  - finds false negative: { at least: 20% }
