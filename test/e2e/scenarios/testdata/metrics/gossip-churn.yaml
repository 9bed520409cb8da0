# Crashes and losses, with short time limits.
system: gossip
variant: described
duration: 2m
nodes: 10
config: { t1: 5s, t2: 1s, t3: 1s, t4: 2s, expiry: 20s, suspicion: 12s, maxAge: 5s }
network: { loss: 10% }
churn: { crashes: 1/20s, until: 90s, keep: 6 }
workload:
  - whoHas: { rate: 1/s }
  - whoIsThere: { rate: 1/s }
  - filesOf: { rate: 1/s, quorum: 3 }
  - addFile: { rate: 1/5s }
  - removeFile: { rate: 1/5s }
  - publish: { rate: 1/10s, quorum: 2 }
script:
  - { at: 1s, addFile: { node: n1, file: new } }
  - { at: 2s, addFile: { node: n1, file: new } }
measure: { metrics: [hit rate, dead holder rate, request latency] }
