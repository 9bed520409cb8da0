# Shows: a hunt (fuzzing with random faults) finds nothing in hardened gossip with quorums and anti-entropy, on slow
#   links, with restarts, partitions and full disks.
# Look at: ./peerscope hunt scenarios/hunt/gossip-quorums.yaml
# Expect: nothing is found. Every crashed peer restarts, because a quorum needs three of the five.
system: gossip
variant: hardened
duration: 5m
nodes: 5
config: { strategy: push-pull, t1: 10s, t2: 2s, expiry: 2m, maxAge: 1m }
network: { latency: { exponential: 50ms }, loss: 2%, bandwidth: 64kbit/s, calm: 3m }
workload:
  - addFile: { rate: 6/min, until: 2m }
  - publish: { rate: 12/min, quorum: 3 }
  - filesOf: { rate: 12/min, quorum: 3 }
faults:
  - { at: 30s, crash: { nodes: any 2, restart: after 10s } }
  - { at: 45s, crash: { nodes: all, restart: after 10s } }
  - { at: 1m, disk: { nodes: any, writes: refused, for: 30s } }
  - { at: 1m30s, partition: { between: ['0-1', rest], for: 30s } }
hunt: { up to: 2, late: 2s }
errorBudget: 0%
expect:
  - version monotonic: always
  - no fabrication: always
  - files survive restarts: always
  - no flicker: always
  - all up to date: stable by 5m
  - progress: stable within 30s of the last fault
  - correct results: stable within 30s of the last fault
