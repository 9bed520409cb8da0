# Shows: one location for each file: the index has only the last node that registered it, and forgets the others.
# Look at: popular.txt. Three nodes have it, but supernode-1 has only one location, that of node-3. At 61s node-3 crashes.
#   Its location is removed, and none is left.
# Expect: from then on the result is "not found", although node-1 and node-2 have the file all the time. With
#   `--set traits.keepsAllLocations=true` the index has all three locations, and these expectations fail.
title: One location for each file
system: supernode
variant: described
seed: 1
duration: 3m
config: { phase: together }
participants:
  supernode-1: { role: supernode }
  supernode-2: { role: supernode }
  node-1: { supernode: supernode-1, files: [popular.txt] }
  node-2: { supernode: supernode-1, files: [popular.txt] }
  node-3: { supernode: supernode-1, files: [popular.txt, rare.txt] }
  node-4: { supernode: supernode-1 }
  node-5: { supernode: supernode-2 }
traits: { keepsAllLocations: false }
network: { latency: 30ms }
faults:
  - { at: 61s, crash: node-3 }
workload:
  - find: { rate: 1/s, from: 10s, resource: popular.txt, by: [node-4, node-5] }
expect:
  - no false negative: violated
  - finds false negative: { at least: 50% }
