# Shows: searches over time, when churn begins at 1m with one session time for peers and another for superpeers.
study: How much do stable superpeers help when peers come and go?
scenario: ../../superpeer-redundancy.yaml
set:
  duration: 3m
  config.redundancy: 1
  faults: null
  supervise: null
  churn:
    - { nodes: superpeer, from: 1m, sessions: { length: { exponential: 30m }, downtime: 20s, crashes: 100% } }
    - { nodes: peer, from: 1m, sessions: { length: { exponential: 2m }, downtime: 20s, crashes: 100% } }
vary: { superpeer session: { churn.0.sessions.length.exponential: [30s, 30m] } }
repeat: 6
measure: { metrics: searches correct, every: 30s }
