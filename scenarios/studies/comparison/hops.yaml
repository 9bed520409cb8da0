study: Does a lookup in Chord take half of log2 N hops?
scenario: systems/chord.yaml
# A longer successor list would be a shortcut.
set: { churn: null, config.successors: 1, config.maintenance: "off", workload: { lookup: { rate: 2/s } } }
vary:
  peers: { participants.peers.count: [16, 32, 64, 128] }
repeat: 5
measure: path length
plot: { scale: { x: log } }
