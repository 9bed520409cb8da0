# The number of supernodes and superpeers, and the total rate of requests, stay the same.
study: How does the cost of finding a file grow with the number of peers?
scenario:
  Chord: systems/chord.yaml
  Chord, 1 copy: { file: systems/chord.yaml, set: { config.replicas: 1 } }
  supernodes: systems/supernode.yaml
  superpeers: systems/superpeer.yaml
  gossip: systems/gossip.yaml
vary:
  peers: { participants.peers.count: [16, 32, 64, 128] }
repeat: 5
measure:
  - hit rate
  - dead holder rate
  - request latency
  - messages sent per node per second
  - bytes sent per node per second
  - messages received per node per second max
plot: { y: bytes sent per node per second, scale: { x: log } }
