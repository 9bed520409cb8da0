# A peer is down for 30s after each session, so it is up for 50, 67, 80 and 94 % of the time.
study: Which system finds a file under churn, and at what cost?
scenario:
  Chord: systems/chord.yaml
  Chord, 1 copy: { file: systems/chord.yaml, set: { config.replicas: 1 } }
  supernodes: systems/supernode.yaml
  superpeers: systems/superpeer.yaml
  gossip: systems/gossip.yaml
vary:
  mean session: { churn.sessions.length.exponential: [30s, 1m, 2m, 8m] }
repeat: 5
measure:
  - hit rate
  - dead holder rate
  - request latency
  - messages sent per node per second
  - bytes sent per node per second
  - messages received per node per second max
plot: { scale: { x: log } }
