# Shows: four superpeers behind a balancer and 24 peers: searches that find a file locally, at another superpeer, and
#   not at all.
# Look at: the balancer gives six peers to each superpeer. If a superpeer cannot answer a search, it asks the others in
#   turn until one has the file. An uploaded file is stored at a peer that the superpeer chooses, and searches find it
#   at once.
# Expect: every result is correct, the peers are spread evenly, and a peer that leaves is removed from the index at
#   once.
title: Three kinds of search
system: superpeer
variant: described
seed: 1
duration: 3m
nodes: 24
config: { superpeers: 4, numFiles: 4, catalogue: 60, wanted: [nothing], phase: together }
network: { latency: { uniform: [20ms, 60ms] } }
workload:
  - search: { rate: 2/s, from: 5s }
  - download: { rate: 0.2/s, from: 5s }
  - listResources: { rate: 0.1/s, from: 5s }
script:
  - { at: 10s, search: { node: peer-1, resource: nothing } }
  - { at: 20s, upload: { node: peer-1, resource: gift } }
  - { at: 25s, search: { node: peer-12, resource: gift } }
  - { at: 60s, listSuperpeers: { node: peer-3 } }
  - { at: 90s, leave: peer-5 }
expect:
  - found elsewhere: sometimes
  - no false negative: always
  - no wrong peer: always
  - registered once: always
  - hands out evenly: always
  - superpeers know each other: always
  - indexes accurate: stable within 1s of the last fault
  - searches correct: { at least: 99% }
  - downloads correct: { at least: 99% }
  - peers per superpeer max: { at most: 6 }
