# Shows: a hunt (fuzzing with random faults) finds that superpeers as described leave orphaned peers, and keep the
#   entries of dead ones.
# Look at: ./peerscope hunt scenarios/hunt/superpeer.yaml --seeds 200
# Expect: peers that shut down, indexes that stay wrong, false negatives.
system: superpeer
variant: described
duration: 2m
nodes: 10
config: { superpeers: 3, numFiles: 3, catalogue: 30 }
network: { latency: { uniform: [5ms, 100ms] } }
workload:
  - search: { rate: 3/s, from: 3s }
  - download: { rate: 0.3/s, from: 5s }
faults:
  - { at: 30s, crash: { nodes: any, restart: after 10s } }
  - { at: 40s, partition: { between: ['0-2', rest], for: 10s } }
hunt: { up to: 2 }
