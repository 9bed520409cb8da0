study: Do other settings turn the ranking of the costs?
scenario:
  one supernode: { file: common.yaml, set: { system: supernode, config: { supernodes: 1 } } }
  superpeers, rare pings: { file: common.yaml, set: { system: superpeer, config: { superpeers: 4, pingEvery: 20s, peerPingEvery: 20s, keepAliveEvery: 20s } } }
set: { duration: 2m, measure.from: 1m, measure.until: 2m, churn: null }
vary: { requests per peer: { workload.request.rate: [0/s, 1/s] } }
repeat: 5
measure: [messages sent per node per second, bytes sent per node per second]
