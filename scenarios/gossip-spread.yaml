# Shows: the metadata of every peer reaches all others, each time in an S-curve, by activities 2 and 3 alone.
# Look at: one update of n0: who has it, and from whom. Select another peer to follow its update. The curve of
#   the update: slow, steep, slow. The redundant messages: they are most of all messages.
# Expect: every peer has all updates that are older than the convergence bound. When users stop making changes, every
#   peer knows all folders. Queries begin after the first minute; a few miss a change that is still spreading.
title: Everyone hears of everything
system: gossip
variant: described
seed: 1
nodes: 24
duration: 10m
config: { t1: 30s, t2: 500ms, t3: 500ms, suspicion: 3m }
network: { latency: { exponential: 50ms } }
workload:
  - addFile: { rate: 6/min, until: 5m }
  - removeFile: { rate: 6/min, until: 5m }
  - whoHas: { rate: 1/s, from: 1m, keys: { zipf: 1 } }
  - filesOf: { rate: 0.2/s, from: 1m }
  - whoIsThere: { rate: 0.1/s, from: 3m }
expect:
  - version monotonic: always
  - no fabrication: always
  - convergence: always
  - all up to date: stable within 4m of 5m30s
  - no false suspicion: always
  - queries: { at least: 400 }
  - queries ghost: { at most: 5% }
  - queries missing: { at most: 15% }
  - time to 100%: { at most: 35s }
  - redundancy: { at least: 50% }
