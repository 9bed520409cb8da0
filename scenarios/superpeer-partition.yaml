# Shows: partitions that are detected: while superpeers are partitioned, "not found" says that the search was
#   incomplete.
# Look at: superpeers 1 and 2 and half of the peers, which are partitioned from the rest for half a minute. Within two
#   seconds each side removes the other from its list, and searches only what it can reach. If it does not find a file,
#   it marks the result as incomplete. Peers whose superpeer is on the other side fail over.
# Expect: while a live peer has the file, no result is a plain "not found". With `--set variant=described` these
#   expectations fail.
title: A network partition
system: superpeer
variant: hardened
seed: 4
duration: 4m
nodes: 16
config: { superpeers: 4, numFiles: 3, catalogue: 60, phase: together }
network: { latency: { uniform: [20ms, 60ms] } }
faults:
  - at: 1m
    partition:
      between:
        [[superpeer-1, superpeer-2, peer-1, peer-2, peer-5, peer-6, peer-9, peer-10, peer-13, peer-14], rest]
      for: 30s
workload:
  - search: { rate: 3/s, from: 5s }
expect:
  - no false negative: always
  - no wrong peer: always
  - registered once: always
  - superpeers know each other: stable within 5s of the last fault
  - indexes accurate: stable within 20s of the last fault
  - searches incomplete: { at least: 2% }
