# Shows: two hundred nodes and eight supernodes for twenty minutes, with loss, churn and crashes: no client gets a wrong
#   location.
# Look at: supernodes that restart with an empty index. Their nodes hear that they are unknown, and register again;
#   others go to another supernode. Clients try stale locations, report them, and get others.
# Expect: never a wrong location, and no stale one. Soon after the last fault every live node is registered and the
#   indexes are exact. With `--set variant=described` all five design flaws show.
title: Twenty minutes of faults
system: supernode
variant: hardened
seed: 7
duration: 20m
nodes: 200
config: { catalogue: 300 }
network: { latency: { exponential: 50ms }, loss: 1%, duplicate: 0.5% }
churn: { joins: 0.1/s, leaves: 0.05/s, crashes: 0.05/s, until: 17m }
faults:
  - { at: 3m, crash: { nodes: supernode-3, restart: after 20s } }
  - { at: 6m, crashHost: { nodes: host-2, restart: after 1m } }
  - { at: 9m, crash: { nodes: supernode-1, restart: after 2s } }
  - { at: 12m, partition: { between: [[supernode-1, supernode-2], rest], for: 30s } }
  - { rate: 2/min, until: 17m, crash: { nodes: any, restart: after 30s } }
workload:
  - find: { rate: 5/s, from: 3s, keys: { zipf: 0.8 } }
  - findMany: { rate: 0.5/s, from: 3s }
  - addResource: { rate: 0.1/s, until: 17m }
  - removeResource: { rate: 0.1/s, until: 17m }
expect:
  - no wrong location: always
  - no location of a removed node: always
  - crashed nodes removed in time: always
  - removed only after strikes: always
  - found through the group: sometimes
  - every live node registered: stable within 1m of the last fault
  - indexes accurate: stable within 1m of the last fault
  - finds correct: { at least: 99% }
  - finds stale: { at most: 0.2% }
