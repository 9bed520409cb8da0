# At 90s, the host of one of the four indexes crashes for good. Chord and gossip have no special node, so they lose a peer.
study: What happens when the most important node fails?
scenario:
  Chord: { file: common.yaml, set: { config: { republish: 30s, files: { size: 100B } }, faults.crashHost: peers-1 } }
  supernodes: { file: common.yaml, set: { system: supernode, config: { supernodes: 4 }, faults.crashHost: supernode-1 } }
  superpeers: { file: common.yaml, set: { system: superpeer, config: { superpeers: 4 }, faults.crashHost: superpeer-1 } }
  gossip: { file: common.yaml, set: { system: gossip, config.strategy: push-pull, faults.crashHost: peers-1 } }
  Chord, 1 copy: { file: common.yaml, set: { config: { replicas: 1, republish: 30s, files: { size: 100B } }, faults.crashHost: peers-1 } }
set: { duration: 2m, churn: null, faults.at: 90s, workload.request.rate: 1/s, workload.request.from: 78s }
repeat: 20
measure: { from: 80s, until: 2m, every: 2s, metrics: [hit rate, messages sent per node per second] }
