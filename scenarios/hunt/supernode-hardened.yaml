# Shows: a hunt (fuzzing with random faults) finds no wrong location in the hardened supernodes, with crashes,
#   partitions, loss and churn.
# Look at: npm run sim -- hunt scenarios/hunt/supernode-hardened.yaml --seeds 50
# Expect: nothing is found. A longer hunt meets rare false suspicions, since the loss never ends: two health checks in a
#   row are lost, and a live node is removed until it registers again.
system: supernode
variant: hardened
duration: 4m
nodes: 8
config: { supernodes: 3, catalogue: 30, filesPerNode: 4 }
network: { latency: { uniform: [5ms, 200ms] }, loss: 2%, duplicate: 1% }
churn: { joins: 0.05/s, leaves: 0.03/s, crashes: 0.02/s, until: 2m }
workload:
  - find: { rate: 4/s, from: 3s }
  - findMany: { rate: 0.5/s, from: 3s }
  - addResource: { rate: 0.2/s, until: 2m30s }
  - removeResource: { rate: 0.1/s, until: 2m30s }
faults:
  - { at: 30s, crash: { nodes: any 2, restart: after 20s } }
  - { at: 30s, crash: { nodes: supernode, restart: after 5s } }
  - { at: 40s, partition: { between: ['0-1', rest], for: 20s } }
  - { at: 50s, isolate: { nodes: any 2, for: 20s } }
  - { at: 60s, pause: { nodes: any, for: 10s } }
  - { at: 60s, degrade: { latency: { uniform: [0s, 500ms] }, loss: 10%, duplicate: 5%, for: 20s } }
expect:
  - no wrong location: always
  - no location of a removed node: always
  - removed only after strikes: always
  - files survive restarts: always
  - every live node registered: stable within 1m of the last fault
  - indexes accurate: stable by 4m
  - progress: stable within 40s of the last fault
