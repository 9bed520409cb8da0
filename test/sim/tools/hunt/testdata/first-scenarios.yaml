# Correct systems, in scenarios as a beginner writes them.
title: A Chord ring without faults
system: chord
nodes: 8
duration: 1m
workload: { lookup: { rate: 1/s } }
---
title: A Chord ring with a crash and no expectations
system: chord
nodes: 8
duration: 1m
workload: { lookup: { rate: 1/s } }
faults: [{ at: 20s, crash: any }]
---
title: A Chord ring whose latency is close to its timeout
system: chord
nodes: 8
duration: 1m
network: { latency: 100ms }
workload: { lookup: { rate: 1/s } }
expect:
  - correct results: always
  - ideal ring: always
---
title: A file in Chord that outlives three crashes
system: chord
nodes: 8
duration: 2m
script:
  - { at: 5s, upload: { node: n0, file: a.txt } }
  - { at: 100s, download: { node: n1, file: a.txt } }
faults:
  - { at: 20s, crash: n3 }
  - { at: 40s, crash: n4 }
  - { at: 60s, crash: n5 }
expect:
  - no stored key lost: always
  - correct results: always
---
title: A Chord ring that heals after a partition
system: chord
nodes: 6
duration: 3m
workload: { lookup: { rate: 1/s } }
faults:
  - { at: 10s, partition: ['0-2', rest] }
  - { at: 40s, heal: all }
expect:
  - valid ring: stable after 2m
  - correct results: stable after 2m
---
title: Gossip with loss and no expectations
system: gossip
nodes: 5
duration: 2m
network: { loss: 10% }
workload: [ addFile: { rate: 0.1/s }, whoHas: { rate: 1/s } ]
---
title: A gossip query long after a partition
system: gossip
nodes: 5
duration: 3m
script:
  - { at: 10s, addFile: { node: n0, file: song.mp3 } }
  - { at: 2m, whoHas: { node: n3, file: song.mp3 } }
faults: [{ at: 5s, partition: { between: [n0, rest], for: 30s } }]
expect:
  - correct results: always
---
title: A gossip peer that restarts
system: gossip
nodes: 5
duration: 4m
faults:
  - { at: 30s, crash: n1 }
  - { at: 50s, restart: n1 }
expect:
  - all up to date: stable within 2m of the last fault
  - version monotonic: always
---
title: Supernodes with a crash and no expectations
system: supernode
variant: hardened
nodes: 8
duration: 1m
workload: { find: { rate: 1/s } }
faults: [{ at: 20s, crash: any 1 of node }]
---
title: Supernodes whose latency is close to their timeout
system: supernode
variant: hardened
nodes: 8
duration: 1m
network: { latency: 150ms }
workload: { find: { rate: 1/s, from: 5s } }
expect:
  - correct results: always
  - live nodes kept: always
---
title: A superpeer that crashes
system: superpeer
variant: hardened
nodes: 10
duration: 90s
workload: { search: { rate: 1/s } }
faults: [{ at: 20s, crash: any 1 of superpeer }]
---
title: Superpeer searches that begin after the crashes
system: superpeer
variant: hardened
nodes: 10
duration: 90s
workload: { search: { rate: 1/s, from: 40s } }
faults: [{ at: 10s, crash: any 2 of peer }]
expect:
  - correct results: always
---
title: News with loss and no expectations
system: news
variant: hardened
nodes: 3
duration: 1m
network: { loss: 2% }
workload: [ read: { rate: 1/s }, publish: { rate: 0.5/s } ]
---
title: A news database that restarts
system: news
variant: hardened
nodes: 3
duration: 90s
workload: [ read: { rate: 1/s }, publish: { rate: 0.5/s } ]
faults:
  - { at: 20s, crash: database }
  - { at: 30s, restart: database }
expect:
  - no acknowledged publish is lost: always
  - progress: stable within 30s of the last fault
---
title: A Chord ring with joins and a leave
system: chord
nodes: 4
duration: 2m
faults: [{ at: 10s, join: 2 }, { at: 30s, leave: n1 }]
workload: { lookup: { rate: 1/s } }
expect:
  - at most one ring: always
  - ideal pointers: stable within 1m of the last fault
---
title: A Chord ring with a fixed deadline
system: chord
nodes: 6
duration: 3m
network: { latency: 10ms }
faults: [{ at: 10s, crash: n2 }]
expect:
  - ideal pointers: stable after 1m
---
title: Supernodes with an invariant from a fixed time on
system: supernode
variant: hardened
nodes: 6
duration: 2m
faults: [{ at: 10s, crash: any 1 of node }]
expect:
  - indexes accurate: always from 40s
---
title: A gossip script that follows a partition
system: gossip
nodes: 4
duration: 5m
config: { t1: 5s }
faults: [{ at: 5s, partition: { between: [n0, rest], for: 1m } }]
script:
  - { at: 90s, addFile: { node: n0, file: song } }
  - { at: 2m, whoHas: { node: n3, file: song } }
expect:
  - correct results: always
---
title: Ping with the default latency
system: ping
duration: 1m
nodes: 5
workload: { check: { rate: 1/s } }
faults:
  - { at: 20s, crash: peer-3 }
  - { at: 30s, restart: peer-3 }
expect:
  - { all in touch: eventually within 10s of the last fault }
  - { checks wrong: 0 }
  - { progress: stable within 10s of the last fault }
  - { correct results: stable within 10s of the last fault }
---
title: A crash in a Chord ring
system: chord
duration: 1m
nodes: 16
network: { latency: 50ms, loss: 1% }
faults: { at: 20s, crash: n3 }
workload: { lookup: { rate: 1/s } }
expect: { lookups correct: { at least: 99% } }
