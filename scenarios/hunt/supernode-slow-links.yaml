# Shows: a hunt (fuzzing with random faults) of hardened supernodes on links so slow that a registration takes longer
#   than the timeout of a request, with shared hosts and slow disks.
# Look at: ./peerscope hunt scenarios/hunt/supernode-slow-links.yaml --seeds 200
# Expect: nothing is found.
system: supernode
variant: hardened
duration: 2m
nodes: 4
config: { supernodes: 3, catalogue: 100, filesPerNode: 40 }
network: { latency: { uniform: [5ms, 60ms] }, bandwidth: 16kbit/s }
workload:
  - find: { rate: 0.3/s, from: 5s }
  - searchMany: { rate: 0.1/s, from: 5s }
  - addResource: { rate: 0.1/s, until: 40s }
  - removeResource: { rate: 0.1/s, until: 40s }
faults:
  - { at: 10s, crashHost: { nodes: any, restart: after 10s } }
  - { at: 15s, crash: { nodes: any 2, restart: after 5s } }
  - { at: 20s, partition: { between: ['0-1', rest], for: 20s } }
  - { at: 20s, disk: { nodes: node, latency: 2s, for: 20s } }
hunt:
  up to: 2
  until: 40s
  vary: { config.nodesPerHost: [1, 2], config.missCounted: [onFailure, atNextEvaluation] }
overdue: 1m
errorBudget: 0%
expect:
  - no wrong location: always
  - files survive restarts: always
  - every live node registered: stable within 1m of the last fault
  - indexes accurate: stable by 2m
  - progress: stable within 1m of the last fault
  - correct results: stable within 1m of the last fault
