system: superpeer
variant: hardened
duration: 4s
nodes: 1
config: { topology: grid, superpeers: 4, ttl: 2, balancer: false }
script: [{ at: 1s, search: { node: peer-1, resource: nothing } }]
measure: { metrics: [hit rate, dead holder rate, request latency] }
