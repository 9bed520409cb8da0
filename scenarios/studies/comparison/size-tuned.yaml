study: Do other settings turn the ranking with 128 peers?
scenario:
  Chord: { file: common.yaml, set: { variant: paper, config: { republish: 30s, files: { size: 100B } } } }
  Chord, recursive: { file: common.yaml, set: { variant: paper, config: { republish: 30s, files: { size: 100B }, routing: recursive } } }
  1 supernode, rare pings: { file: common.yaml, set: { system: supernode, variant: hardened, config: { supernodes: 1, healthEvery: 1m, forgottenAfter: 3m } } }
  16 superpeers: { file: common.yaml, set: { system: superpeer, variant: hardened, config: { superpeers: 16 } } }
  gossip, slow: { file: common.yaml, set: { system: gossip, variant: hardened, config: { strategy: push-pull, t2: 8s } } }
set: { duration: 2m, measure.from: 1m, measure.until: 2m, churn: null, participants.peers.count: 128 }
vary: { popularity: { uniform: { workload.request.keys: uniform }, Zipf: { workload.request.keys: { zipf: 1.5 } } } }
repeat: 5
measure: [messages received per node per second max, bytes sent per node per second, request latency, hit rate]
