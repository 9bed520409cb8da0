# Chord's files have their default size of 1MB here, to show what storing them costs.
study: Do other settings turn the ranking under churn?
scenario:
  Chord: { file: common.yaml, set: { config: { republish: 30s } } }
  Chord, 1 copy: { file: common.yaml, set: { config: { replicas: 1, republish: 30s } } }
  Chord, 1 copy, no republishing: { file: common.yaml, set: { config: { replicas: 1 } } }
  supernodes, no retries: { file: common.yaml, set: { system: supernode, config: { supernodes: 4, retries: 0, searchTimeout: 150ms } } }
  gossip, slow: { file: common.yaml, set: { system: gossip, config: { t1: 30s, t2: 2s } } }
set: { measure.until: 6m }
vary:
  holders:
    one: { participants.peers.count: 32 }
    two: { participants.peers.count: 16, participants.twins: { count: 16, files: ["file-{n}"] } }
repeat: 5
measure: [hit rate, dead holder rate, request latency, bytes sent per node per second]
