# Shows: the failure guard keeps a bootstrap peer of each newcomer alive. Without one, a peer could never join.
# Found: by hunting through scenarios/hunt/chord-correct.yaml, seed 126399030.
system: chord
variant: correct
seed: 126399030
duration: 3m20s
nodes: 6
config: { idBits: 8, successors: 2, replicas: 1, stabilize: { uniform: [ 3s, 7s ] }, fixFingers: 2s, rpcTimeout: 2s }
network: { latency: { uniform: [ 0ms, 100ms ] } }
churn:
  - { joins: 0.3/s, crashes: 0.3/s, guard: true, from: 5s, until: 1m25s }
workload:
  - { lookup: { rate: 0.3/s } }
  - { fingerTable: { rate: 0.09/s } }
  - { fingerChanges: { rate: 0.9/s } }
  - { info: { rate: 0.9/s } }
  - { files: { rate: 0.9/s } }
expect:
  - { progress: stable within 1m30s of the last fault }
errorBudget: 0%
