system: gossip
variant: comparison
nodes: 8
duration: 35s
overdue: 2s
workload:
  - publishFile: { every: 1s, from: 3s }
  - request: { every: 100ms, from: 4s }
faults:
  - { at: 10s, partition: { between: [any 50%, rest], for: 10s } }
  - { at: 22s, crash: any 25% }
measure: { metrics: [requests correct, requests wrong, requests without a result] }
