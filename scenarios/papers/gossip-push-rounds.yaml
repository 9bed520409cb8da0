# Shows: push reaches all of n peers in about log2 n + ln n rounds (Pittel 1987): 10 + 6.9 for a thousand.
# Look at: the S-curve of the one update: it doubles for ten rounds, and then has a long tail.
# Expect: 17 rounds and a few more. Half of the peers have the update after about ten.
title: Rounds of push gossip
system: gossip
seed: 1
nodes: 1000
duration: 40s
config: { strategy: push, publishers: 1, t1: 1h, t2: 1s, phase: together, expiry: never, suspicion: never }
network: { rounds: 1s }
expect:
  - residue: 0
  - rounds to 100%: { between: [15, 23] }
  - rounds to 50%: { between: [9, 14] }
