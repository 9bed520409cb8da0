# Shows: Gnutella's flooding on a ternary tree. How many nodes does a query from the root reach with a TTL of 2?
# Source: a common quiz question on Gnutella, for a balanced tree with four levels.
# Expect: 3 + 9 = 12 nodes, without duplicates. The 27 leaves never see the query.
title: A flood on a tree
system: superpeer
variant: hardened
duration: 4s
nodes: 1
config: { topology: tree, children: 3, superpeers: 40, ttl: 2, balancer: false, pingEvery: 1m, phase: together }
network: { latency: 50ms }
script: [{ at: 1s, search: { node: peer-1, resource: song.mp3 } }]
expect: [superpeers reached: 12, duplicate lookups: 0]
