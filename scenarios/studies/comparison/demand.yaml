# At the rate 0, all traffic is maintenance. The slope of a line is the cost of a search.
study: What does a system cost when it is idle, and what does a search add?
scenario:
  Chord: { file: common.yaml, set: { config: { republish: 30s, files: { size: 100B } } } }
  supernodes: { file: common.yaml, set: { system: supernode, config.supernodes: 4 } }
  superpeers: { file: common.yaml, set: { system: superpeer, config.superpeers: 4 } }
  gossip: { file: common.yaml, set: { system: gossip, config.strategy: push-pull } }
set: { duration: 2m, measure.from: 1m, measure.until: 2m, churn: null }
vary: { requests per peer: { workload.request.rate: [0/s, 0.25/s, 0.5/s, 1/s] } }
repeat: 5
measure: [messages sent per node per second, bytes sent per node per second]
