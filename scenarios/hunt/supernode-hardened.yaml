# Shows: a hunt (fuzzing with random faults) finds no wrong location in the hardened supernodes, with crashes,
#   partitions, loss and churn.
# Look at: ./peerscope hunt scenarios/hunt/supernode-hardened.yaml --seeds 50
# Expect: nothing is found. Without the calm phase, two lost health checks in a row would sometimes remove a live node.
system: supernode
variant: hardened
duration: 4m
nodes: 8
config: { supernodes: 3, catalogue: 30, filesPerNode: 4 }
network: { latency: { uniform: [5ms, 200ms] }, loss: 2%, duplicate: 1%, calm: 2m30s }
churn: { joins: 0.05/s, leaves: 0.03/s, crashes: 0.02/s, until: 2m }
workload:
  - find: { rate: 4/s, from: 3s, until: 3m40s }
  - findMany: { rate: 0.5/s, from: 3s, until: 3m40s }
  - addResource: { rate: 0.2/s, until: 2m30s }
  - removeResource: { rate: 0.1/s, until: 2m30s }
  - search: { rate: 0.3/s, from: 3m, until: 3m40s }
  - searchMany: { rate: 0.3/s, from: 3m, until: 3m40s }
  - list: { rate: 0.3/s, from: 3m, until: 3m40s }
  - alive: { rate: 0.3/s, from: 3m, until: 3m40s }
  - evaluate: { rate: 0.3/s, from: 3m, until: 3m40s }
  # These writes come after the deadline, so their results count. No read races with them.
  - addResource: { rate: 1/s, from: 3m45s, until: 3m55s }
  - removeResource: { rate: 1/s, from: 3m45s, until: 3m55s }
  - register: { rate: 1/s, from: 3m45s, until: 3m55s }
faults:
  - { at: 30s, crash: { nodes: any 2, restart: after 20s } }
  - { at: 30s, crash: { nodes: supernode, restart: after 5s } }
  - { at: 40s, partition: { between: ['0-1', rest], for: 20s } }
  - { at: 50s, isolate: { nodes: any 2, for: 20s } }
  - { at: 60s, pause: { nodes: any, for: 10s } }
  - { at: 60s, degrade: { latency: { uniform: [0s, 500ms] }, loss: 10%, duplicate: 5%, for: 20s } }
  - { at: 90s, crash: { nodes: all, restart: after 5s } }
  - { at: 100s, crash: supernode-2 }
hunt: { up to: 2 }
errorBudget: 0%
expect:
  - no wrong location: always
  - no location of a removed node: always
  - removed only after strikes: always
  - files survive restarts: always
  - every live node registered: stable within 1m of the last fault
  - indexes accurate: stable by 4m
  - progress: stable within 40s of the last fault
  - correct results: stable within 40s of the last fault
