# Shows: the hardened variant has none of the four design flaws, under network faults and crashes.
# Look at: the lists of the peers that crash: all others drop them within ten seconds of each other. The first version
#   of a restarted peer replaces its old list.
# Expect: no invariant is violated, and after the last fault all peers converge again. The partition makes a few peers
#   suspect live ones, which no failure detector can avoid.
title: All four design flaws fixed
system: gossip
variant: hardened
seed: 1
nodes: 16
duration: 25m
config: { strategy: described, listed: 20, t2: 1s, t3: 1s, allowedLoss: 5%, suspicion: 3m }
network: { latency: { lognormal: { median: 40ms, sigma: 0.5 } }, loss: 5%, duplicate: 2% }
workload:
  - addFile: { rate: 6/min, until: 12m }
  - removeFile: { rate: 6/min, until: 12m }
  - whoHas: { rate: 1/s }
  - whoIsThere: { rate: 6/min }
faults:
  - { at: 2m, join: 2 }
  - { at: 3m, crash: n3 }
  - { at: 4m, crash: { nodes: [n4, n5], restart: after 20s } }
  - { at: 5m, partition: { between: ['0-7', rest], for: 2m } }
  - { at: 8m, leave: n6 }
  - { at: 9m, degrade: { loss: 30%, latency: { uniform: [0s, 500ms] }, for: 2m } }
  - { at: 12m, crash: { nodes: n7, restart: after 1m } }
expect:
  - version monotonic: always
  - no fabrication: always
  - no zombie: always
  - dead metadata gone: always
  - no flicker: always
  - no stale names: always
  - restarts heard: always
  - convergence: stable within 8m of the last fault
  - all up to date: stable within 8m of the last fault
  - dead suspected: stable within 8m of the last fault
  - result age: { max: { at most: 2m5s } }
  - flickers: 0
