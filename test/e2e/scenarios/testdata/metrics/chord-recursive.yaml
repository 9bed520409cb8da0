# Crashes and joins as described; lookups that each hop forwards.
system: chord
variant: described
duration: 40s
nodes: 10
config: { idBits: 10, routing: recursive }
churn: { crashes: 1/10s, joins: 1/5s, leaves: 1/10s, until: 30s }
workload:
  - lookup: { rate: 5/s }
  - upload: { rate: 1/s }
  - download: { rate: 2/s }
measure: { metrics: [hit rate, dead holder rate, request latency] }
