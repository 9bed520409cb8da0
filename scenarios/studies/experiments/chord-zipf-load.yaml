# Shows: the CDF of the peers' load, with uniform keys and with popular ones.
study: How unequal is the load of Chord's peers if key popularity follows Zipf's law?
scenario: ../../chord-churn.yaml
set:
  duration: 30s
  config: { routing: recursive, successors: 1, stabilize: 30s, fixFingers: 30s }
  churn: null
  workload: { lookup: { rate: 60/s } }
vary:
  keys:
    uniform: { workload.lookup.keys: uniform }
    Zipf 1.5: { workload.lookup.keys: { zipf: 1.5 } }
repeat: 5
measure: [messages received per node cdf, messages received per node max]
