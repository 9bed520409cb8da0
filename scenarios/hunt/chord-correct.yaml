# Shows: a hunt (fuzzing with random faults) finds nothing in the corrected Chord: it keeps its invariant and becomes
#   ideal again, as proved.
# Look at: ./peerscope hunt scenarios/hunt/chord-correct.yaml --seeds 200
# Expect: nothing is found, because only failures that the proof allows can happen (guard). No peer leaves: a leaving
#   peer notifies its neighbours first, and is gone some time after the guard allowed it. No peer is paused: the proof
#   assumes perfect failure detection.
system: chord
variant: correct
duration: 3m20s
nodes: 6
config:
  { idBits: 8, successors: 2, replicas: 1, stabilize: { uniform: [3s, 7s] }, fixFingers: 2s, rpcTimeout: 2s }
network: { latency: { exponential: 50ms } }
churn: { joins: 0.3/s, crashes: 0.3/s, guard: true, from: 5s, until: 1m25s }
workload:
  - lookup: { rate: 1/s }
  - fingerTable: { rate: 0.3/s }
  - fingerChanges: { rate: 0.3/s }
  - info: { rate: 0.3/s }
  - files: { rate: 0.3/s }
hunt: { until: 1m25s }
errorBudget: 0%
expect:
  - at least one ring: always
  - at most one ring: always
  - ordered ring: always
  - connected appendages: always
  - inductive invariant: always
  - ideal ring: stable within 1m30s of the last fault
  - progress: stable within 1m30s of the last fault
  - correct results: stable within 1m30s of the last fault
