# Each peer makes a request every four seconds. There are always four supernodes or superpeers.
study: How does the load of the busiest node grow with the number of peers?
scenario:
  Chord: { file: common.yaml, set: { variant: paper, config: { republish: 30s, files: { size: 100B } } } }
  supernodes: { file: common.yaml, set: { system: supernode, variant: hardened, config.supernodes: 4 } }
  superpeers: { file: common.yaml, set: { system: superpeer, variant: hardened, config.superpeers: 4 } }
  gossip: { file: common.yaml, set: { system: gossip, variant: hardened, config.strategy: push-pull } }
set: { duration: 2m, measure.from: 1m, measure.until: 2m, churn: null }
vary:
  peers: { participants.peers.count: [16, 32, 64, 128] }
repeat: 5
measure:
  - messages received per node per second max
  - bytes received per node per second max
  - messages sent per node per second
  - bytes sent per node per second
  - request latency
  - hit rate
plot: { scale: { x: log } }
