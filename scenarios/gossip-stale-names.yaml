# Shows: design flaw 4, stale names: n3 is partitioned for four minutes, and still returns the names of files that are
#   gone.
# Look at: n3, which lacks the update that all others have (select it to see its old lists), and the verdicts of its
#   results.
# Expect: as described, results become as stale as the partition is long. With `--set variant=hardened` each result
#   shows its age, none is older than two minutes, and the expectations on the flaw fail.
title: Stale file names
system: gossip
variant: described
seed: 1
nodes: 8
config: { strategy: described } # also with --set variant=hardened
duration: 12m
network: { latency: { exponential: 50ms } }
workload:
  - addFile: { rate: 6/min }
  - removeFile: { rate: 6/min }
  - whoHas: { rate: 3/s, by: n3 }
faults:
  - { at: 3m, isolate: { nodes: n3, for: 4m } }
expect:
  - version monotonic: always
  - no fabrication: always
  - no stale names: violated
  - result age: { max: { at least: 4m } }
  - queries ghost: { at least: 5% }
