# Shows: a hunt (fuzzing with random faults) finds that supernodes as described send clients to wrong locations, and
#   forget their nodes forever.
# Look at: ./peerscope hunt scenarios/hunt/supernode.yaml --seeds 200
# Expect: crossed responses (no wrong location), nodes that are registered nowhere, indexes that stay wrong, false
#   negatives.
system: supernode
variant: described
duration: 2m
nodes: 8
config: { supernodes: 3, catalogue: 30, filesPerNode: 4 }
network: { latency: { uniform: [5ms, 200ms] }, loss: 2% }
workload:
  - find: { rate: 4/s, from: 3s }
  - addResource: { rate: 0.2/s }
faults:
  - { at: 30s, crash: { nodes: any 2, restart: after 20s } }
  - { at: 40s, partition: { between: ['0-1', rest], for: 20s } }
hunt: { up to: 2 }
