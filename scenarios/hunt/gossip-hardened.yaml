# Shows: a hunt (fuzzing with random faults) finds nothing in hardened gossip, with crashes, restarts, partitions, loss
#   and reordering.
# Look at: ./peerscope hunt scenarios/hunt/gossip-hardened.yaml
# Expect: nothing is found. No peer is paused, because a paused peer cannot forget expired entries, in any protocol.
system: gossip
variant: hardened
duration: 14m
nodes: 6
# A result omits metadata older than `maxAge`. With 1m, chance alone causes that if half of the listed peers are dead.
config: { strategy: described, listed: 8, t1: 20s, t2: 1s, t3: 1s, t4: 20s, expiry: 2m, maxAge: 90s, allowedLoss: 5%, suspicion: 2m }
network: { latency: { exponential: 50ms }, loss: 5%, duplicate: 2% }
workload:
  - addFile: { rate: 3/min, until: 7m }
  - removeFile: { rate: 2/min, until: 7m }
  - whoHas: { rate: 0.5/s, until: 12m }
  - whoIsThere: { rate: 0.1/s }
  # These writes come after the deadline, so their results count. No read races with them.
  - addFile: { rate: 0.3/s, from: 12m, until: 12m30s }
  - removeFile: { rate: 0.3/s, from: 12m, until: 12m30s }
faults:
  - { at: 1m, join: 2 }
  - { at: 2m, crash: any }
  - { at: 3m, crash: { nodes: any 2, restart: after 30s } }
  - { at: 3m45s, crash: { nodes: all, restart: after 10s } }
  - { at: 4m, isolate: { nodes: any 2, for: 2m } }
  - { at: 5m, partition: { between: ['0-2', rest], for: 2m } }
  - { at: 5m30s, crash: { nodes: any, restart: after 5s } }
  - { at: 6m, leave: any }
  - { at: 6m, degrade: { loss: 30%, duplicate: 10%, latency: { uniform: [0s, 500ms] }, for: 1m } }
# The age of metadata omits its time in transit, so the protocol assumes that no message is later than `slack` (5s).
hunt: { up to: 2, late: 2s }
# There is no calm phase: it would postpone the deadlines until all stale metadata has expired anyway.
errorBudget: 0%
expect:
  - version monotonic: always
  - no fabrication: always
  - files survive restarts: always
  - no zombie: always
  - dead metadata gone: always
  - no flicker: always
  - no stale names: always
  - restarts heard: stable within 1m of the last fault
  - all up to date: stable by 14m
  - dead suspected: stable within 6m of the last fault
  - progress: stable within 2m of the later of 7m and the last fault
  - correct results: stable within 2m of the later of 7m and the last fault
