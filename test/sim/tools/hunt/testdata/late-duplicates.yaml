# A hunt of hardened gossip, whose duplicates come at most 2s late.
system: gossip
variant: hardened
duration: 14m
nodes: 6
config: { listed: 8, t1: 20s, t2: 1s, t3: 1s, t4: 20s, expiry: 2m, maxAge: 1m, allowedLoss: 5%, suspicion: 2m }
network: { latency: { exponential: 50ms }, loss: 5%, duplicate: 2% }
workload:
  - addFile: { rate: 3/min, until: 7m }
  - removeFile: { rate: 2/min, until: 7m }
  - whoHas: { rate: 0.5/s }
faults:
  - { at: 1m, join: 2 }
  - { at: 2m, crash: any }
  - { at: 3m, crash: { nodes: any 2, restart: after 30s } }
  - { at: 4m, isolate: { nodes: any 2, for: 2m } }
  - { at: 5m, partition: { between: ['0-2', rest], for: 2m } }
  - { at: 6m, leave: any }
  - { at: 6m, degrade: { loss: 30%, duplicate: 10%, latency: { uniform: [0s, 500ms] }, for: 1m } }
hunt: { late: 2s }
expect:
  - version monotonic: always
  - no fabrication: always
  - files survive restarts: always
  - no zombie: always
  - dead metadata gone: always
  - no flicker: always
  - no stale names: always
  - restarts heard: stable within 2m of the last fault
  - all up to date: stable by 14m
  - dead suspected: stable within 6m of the last fault
  - progress: stable within 2m of the last fault
