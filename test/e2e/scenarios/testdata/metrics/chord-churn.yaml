# Virtual nodes and files under churn; a pause makes the others take a live peer for dead.
system: chord
variant: paper
duration: 40s
nodes: 8
config: { idBits: 10, successors: 3, verify: true, virtualNodes: 2, files: { perPeer: 1 } }
churn: { crashes: 1/5s, joins: 1/5s, leaves: 1/20s, until: 30s, keep: 6 }
faults: { at: 20s, pause: { nodes: any, for: 5s } }
workload:
  - lookup: { rate: 10/s }
  - upload: { rate: 1/s }
  - download: { rate: 3/s }
  - fingerTable: { rate: 1/5s }
  - info: { rate: 1/5s }
  - files: { rate: 1/5s }
expect: [ { ideal ring: sometimes } ]
measure: { metrics: [hit rate, dead holder rate, request latency, request path length] }
