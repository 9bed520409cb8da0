# A query is local, so it takes time only at a paused peer.
system: gossip
duration: 3s
nodes: 2
faults: { at: 1s, pause: { nodes: n1, for: 1s } }
script: { at: 1.5s, whoHas: { node: n1 } }
measure: { metrics: request latency }
