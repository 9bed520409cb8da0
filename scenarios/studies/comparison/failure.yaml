# At 90s, the host of one of the four indexes crashes for good. Chord and gossip have no special node, so they lose a peer.
study: What happens when the most important node fails?
scenario:
  Chord: { file: systems/chord.yaml, set: { faults.crashHost: peers-1, workload.download.rate: 40/s } }
  Chord, 1 copy: { file: systems/chord.yaml, set: { faults.crashHost: peers-1, workload.download.rate: 40/s, config.replicas: 1 } }
  supernodes: { file: systems/supernode.yaml, set: { faults.crashHost: supernode-1, workload.find.rate: 40/s } }
  superpeers: { file: systems/superpeer.yaml, set: { faults.crashHost: superpeer-1, workload.search.rate: 40/s } }
  gossip: { file: systems/gossip.yaml, set: { faults.crashHost: peers-1, workload.whoHas.rate: 40/s } }
set: { duration: 2m, churn: null, faults.at: 90s }
repeat: 20
measure: { from: 80s, until: 2m, every: 2s, metrics: [hit rate, messages sent per node per second] }
