# Nodes and a supernode crash, datagrams are lost, and a node is paused until it is taken for dead.
system: supernode
variant: described
duration: 50s
nodes: 10
network: { loss: 5% }
config: { supernodes: 3, catalogue: 20, healthEvery: 3s, healthTimeout: 500ms }
faults:
  - { rate: 1/10s, crash: { nodes: node, restart: after 12s } }
  - { at: 10s, pause: { nodes: node-3, for: 15s } }
  - { at: 30s, crash: { nodes: supernode-1, restart: after 5s } }
workload:
  - find: { rate: 3/s }
  - findMany: { rate: 1/s }
  - search: { rate: 5/s }
  - searchMany: { rate: 1/s }
  - list: { rate: 1/5s }
  - register: { rate: 1/5s }
  - addResource: { rate: 1/5s }
  - removeResource: { rate: 1/2s }
  - alive: { rate: 1/5s }
  - evaluate: { rate: 1/5s }
measure: { metrics: [hit rate, dead holder rate, request latency] }
