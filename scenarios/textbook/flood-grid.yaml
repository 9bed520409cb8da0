# Shows: Gnutella's flooding on a grid of 7 × 7 nodes. What does a query from the middle cost with a TTL of 3?
# Source: the question of flood-tree.yaml, on a graph with cycles.
# Expect: it reaches 4 + 8 + 12 = 24 nodes with 4 + 12 + 24 = 40 messages, so 16 are duplicates.
title: A flood on a grid
system: superpeer
variant: hardened
duration: 4s
participants: { ana: { role: peer, via: superpeer-25 } }
config: { topology: grid, superpeers: 49, ttl: 3, balancer: false, pingEvery: 1m, phase: together }
network: { latency: 50ms }
script: [{ at: 1s, search: { node: ana, resource: song.mp3 } }]
expect: [superpeers reached: 24, lookups per search: 40, duplicate lookups: 16]
