# Shows: the success rate of lookups over time, when 30 % of the peers crash at once.
study: How fast does Chord recover after 30 % of its peers crash?
scenario: ../../chord-churn.yaml
set:
  duration: 70s
  config: { successors: 8, fixFingers: 5s }
  network: { latency: { uniform: [10ms, 50ms] } }
  churn: null
  workload: { lookup: { rate: 20/s } }
  faults: { at: 20s, crash: any 30% }
vary: { stabilize: { config.stabilize: [5s, 20s] } }
repeat: 5
measure: { metrics: lookups correct, until: 60s, every: 4s }
