# Peers shut down with their superpeer, and a partition looks like missing files.
system: superpeer
variant: described
duration: 30s
nodes: 12
config: { numFiles: 3 }
faults:
  - { at: 10s, crash: superpeer-2 }
  - { at: 14s, pause: { nodes: superpeer-1, for: 5s } }
workload:
  - search: { rate: 10/s }
measure: { metrics: [hit rate, dead holder rate, request latency] }
