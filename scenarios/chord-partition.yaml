# Shows: a partition splits the ring in two, and the two rings merge after it has healed. Merging is our addition to
#   the paper, whose stabilization never finds the other ring.
# Look at: each side closes a ring of its own, so key 20 has two owners: 23 and 36. After the heal, a peer probes a
#   successor that it declared failed, and stabilization then joins the rings.
# Expect: one lookup is wrong, and in the end there is one ideal ring. With `--set config.reunite=off` the ring stays
#   split.
title: A Chord ring splits and merges
system: chord
seed: 3
duration: 90s
pace: demonstration
config: { idBits: 6, ids: [2, 9, 16, 23, 36, 45, 52, 61], successors: 5 }
faults: { at: 2s, partition: { between: [[2, 9, 16, 23], rest], for: 30s } }
script:
  - { at: 28s, lookup: { node: 9, key: 20 } }
  - { at: 29s, lookup: { node: 52, key: 20 } }
  - { at: 85s, lookup: { node: 52, key: 20 } }
expect:
  - lookups wrong: { count: { exactly: 1 } }
  - at most one ring: stable within 50s of the last fault
  - ideal ring: stable within 50s of the last fault
