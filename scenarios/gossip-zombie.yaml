# Shows: design flaw 1, the zombie: n3 dies, and the others keep its metadata alive forever by forwarding it to each
#   other.
# Look at: who has the list of n3 after two minutes. It grows old but never disappears, although entries that
#   are not refreshed should expire after five minutes. Each peer that forwards the old version refreshes its arrival
#   time.
# Expect: as described, the metadata of the dead peer outlives its expiry and the convergence bound, and queries return
#   it to the end. With `--set variant=hardened` the age travels with the entry, and these expectations fail.
title: A dead peer lives on
system: gossip
variant: described
seed: 1
nodes: 8
config: { strategy: described } # also with --set variant=hardened
duration: 20m
network: { latency: { exponential: 50ms } }
workload:
  - whoHas: { rate: 1/s, from: 10m }
faults:
  - { at: 2m, crash: n3 }
expect:
  - version monotonic: always
  - no fabrication: always
  - no zombie: violated
  - dead metadata gone: violated
  - dead suspected: always
  - dead entries: { exactly: 7 }
  - queries ghost: { at least: 3% }
