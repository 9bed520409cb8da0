# Shows: two hundred peers and eight superpeers for twenty minutes, with loss, churn, crashes and partitions: no peer is
#   lost.
# Look at: the orphaned peers over time. Each crash of a superpeer makes 25 to 50 orphans, which are registered again
#   within seconds.
# Expect: no peer shuts down or is registered twice, every incomplete "not found" says so, and soon after the last fault
#   the indexes are exact. With `--set variant=described` the network slowly dies, because every crash cascades to the
#   superpeer's peers.
title: Two hundred peers
system: superpeer
variant: hardened
seed: 8
duration: 20m
nodes: 200
config: { superpeers: 8, catalogue: 300, pingEvery: 2s, keepAliveEvery: 5s, peerPingEvery: 5s }
network: { latency: { exponential: 50ms }, loss: 1% }
churn: { joins: 0.1/s, leaves: 0.05/s, crashes: 0.05/s, until: 17m }
supervise:
  - { nodes: [superpeer, balancer], after: 20s }
faults:
  - { at: 3m, crash: superpeer-2 }
  - { at: 6m, crashHost: { nodes: superpeer-3, restart: after 1m } }
  - { at: 9m, crash: superpeer-5 }
  - { at: 12m, partition: { between: [[superpeer-1, superpeer-4], rest], for: 1m } }
  - { at: 15m, crash: balancer }
  - { at: 15m, crash: superpeer-7 }
workload:
  - search: { rate: 5/s, from: 5s, keys: { zipf: 0.8 } }
  - download: { rate: 0.5/s, from: 5s }
  - upload: { rate: 0.05/s, from: 5s }
  - addResource: { rate: 0.1/s, from: 5s }
  - removeResource: { rate: 0.1/s, from: 5s }
expect:
  - no peer goes dark: always
  - no false negative: always
  - no wrong peer: always
  - registered once: always
  - hands out evenly: always
  - found elsewhere: sometimes
  - every live peer registered: eventually within 1m of the last fault
  - indexes accurate: eventually within 1m of the last fault
  - searches correct: { at least: 97% }
