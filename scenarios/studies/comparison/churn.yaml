# A peer is down for 30s after each session, so it is up for 50, 67, 80 and 94 % of the time.
# The other systems only find a file, so a file of Chord is as small as an entry of their indexes.
study: Which system finds a file under churn, and at what cost?
scenario:
  Chord: { file: common.yaml, set: { config: { republish: 30s, files: { size: 100B } } } }
  supernodes: { file: common.yaml, set: { system: supernode, config.supernodes: 4 } }
  superpeers: { file: common.yaml, set: { system: superpeer, config.superpeers: 4 } }
  gossip: { file: common.yaml, set: { system: gossip, config.strategy: push-pull } }
  Chord, 1 copy: { file: common.yaml, set: { config: { replicas: 1, republish: 30s, files: { size: 100B } } } }
set: { measure.until: 6m }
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
