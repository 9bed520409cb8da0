# Shows: a superpeer crashes, and no peer shuts down: its peers fail over to another superpeer and register there.
# Look at: the six peers of superpeer-2 at 1m. When a keep-alive is refused, they ask the balancer, which has noticed
#   the crash, for another one. Two seconds later all are registered again, and searches find their files.
# Expect: every orphan is registered again within the bound that follows from the configuration, and never at two
#   superpeers at the same time. superpeer-crash.yaml shows the same crash as described.
title: A crash, and peers fail over
system: superpeer
variant: hardened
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
  - no peer goes dark: always
  - re-homed in time: always
  - registered once: always
  - no false negative: always
  - every live peer registered: stable within 5s of the last fault
  - indexes accurate: stable within 5s of the last fault
  - superpeers know each other: stable within 3s of the last fault
  - re-homings: 6
  - re-homing time max: { at most: 5s }
  - searches correct: { at least: 98% }
