# Shows: a cascading failure: a superpeer crashes, and its peers and their files are lost, although it restarts.
# Look at: superpeer-2 at 1m. The keep-alives of its peers are refused, and the peers shut themselves down one after the
#   other. When it restarts ten seconds later, no peer is left to register with it. The other superpeers add it to their
#   lists again.
# Expect: as described, six peers shut down permanently. superpeer-crash-hardened.yaml shows the same crash with peers
#   that find another superpeer; with `--set variant=hardened` these expectations fail.
title: A superpeer crashes
system: superpeer
variant: described
seed: 1
duration: 3m
nodes: 24
config: { superpeers: 4, numFiles: 4, catalogue: 60, phase: together }
network: { latency: { uniform: [20ms, 60ms] } }
supervise:
  - { nodes: superpeer, after: 10s }
faults:
  - { at: 1m, crash: superpeer-2 }
workload:
  - search: { rate: 2/s, from: 5s }
  - download: { rate: 0.2/s, from: 5s }
expect:
  - no peer goes dark: violated
  - superpeers know each other: stable within 3s of the last fault
  - registered once: always
  - dark peers: 6
