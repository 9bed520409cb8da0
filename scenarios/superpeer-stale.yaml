# Shows: stale entries: a peer that crashes stays in the index forever, and downloads from it fail.
# Look at: the indexes from 1m on, when every third peer has crashed: the entries of the dead peers stay.
# Expect: as described, stale results and failed downloads to the end. With `--set variant=hardened` superpeers ping
#   their peers, dead ones are removed within five seconds, and these expectations fail.
title: An index goes stale
system: superpeer
variant: described
seed: 2
duration: 5m
nodes: 18
config: { numFiles: 4, catalogue: 40, phase: together }
faults:
  - { at: 1m, crash: [peer-1, peer-4, peer-7, peer-10, peer-13, peer-16] }
workload:
  - search: { rate: 2/s, from: 5s }
  - download: { rate: 0.5/s, from: 5s }
expect:
  - indexes accurate: permanently violated
  - searches stale: { at least: 10% }
  - downloads failed: { at least: 10% }
