# A superpeer and a peer crash and return, a peer is paused until it is taken for dead, and others leave.
system: superpeer
variant: hardened
duration: 50s
nodes: 10
faults:
  - { at: 10s, crash: { nodes: superpeer-2, restart: after 10s } }
  - { at: 15s, crash: { nodes: peer-3, restart: after 20s } }
  - { at: 20s, pause: { nodes: [peer-1, peer-2, peer-4], for: 9s } }
  - { at: 32s, leave: superpeer-3 }
  - { at: 38s, partition: { between: [[ superpeer-1, superpeer-2 ], rest ], for: 10s } }
workload:
  - search: { rate: 8/s }
  - download: { rate: 1/s }
  - upload: { rate: 1/s }
  - addResource: { rate: 1/5s }
  - removeResource: { rate: 1/s }
  - changeResource: { rate: 1/5s }
  - listResources: { rate: 1/5s }
  - listSuperpeers: { rate: 1/5s }
  - whichSuperpeer: { rate: 1/5s }
measure: { metrics: [hit rate, dead holder rate, request latency] }
