# Shows: flooding: superpeers that know only a few others forward a search until all have seen it.
# Look at: ten superpeers in a ring with two extra links, and a search that spreads from neighbour to neighbour. Each
#   superpeer forwards it once, to all neighbours but the sender, and answers duplicates with "not found".
# Expect: a search that finds nothing costs 2E - N + 1 = 2 * 12 - 10 + 1 = 15 lookups, whatever the delays.
title: A search floods the network
system: superpeer
variant: hardened
seed: 6
duration: 2m
nodes: 10
config:
  {
    superpeers: 10,
    balancer: false,
    topology: [[1, 2], [2, 3], [3, 4], [4, 5], [5, 6], [6, 7], [7, 8], [8, 9], [9, 10], [10, 1], [1, 6], [3, 8]],
    ttl: 10,
    searchDeadline: 20s,
    wanted: [nothing],
    phase: together,
  }
network: { latency: { exponential: 30ms } }
workload:
  - search: { rate: 1/s, from: 5s, until: 110s, resource: nothing }
expect:
  - no false negative: always
  - searches correct: 100%
  - lookups per search: 15
