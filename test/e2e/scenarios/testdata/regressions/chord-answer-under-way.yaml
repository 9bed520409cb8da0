# Shows: a member fails while its answer is on the way, and a peer that adopts that answer is left with a list of dead ones.
# Found: by hunting through scenarios/hunt/chord-correct.yaml, seed 611.
# Mended: the failure guard counts lists that are under way like those that are held; in the proof a query and its update are one step.
system: chord
variant: correct
seed: 611
duration: 3m
nodes: 6
config: { idBits: 8, successors: 2, replicas: 1, stabilize: { uniform: [ 3s, 7s ] }, fixFingers: 2s, rpcTimeout: 2s }
network: { latency: { uniform: [ 0ms, 100ms ] } }
churn:
  - { joins: 0.3/s, leaves: 0.1/s, crashes: 0.3/s, guard: true, from: 5s, until: 1m25s }
workload:
  - { lookup: { rate: 1/s } }
expect:
  - { inductive invariant: always }
