# Shows: a hunt (fuzzing with random faults) finds nothing in the hardened superpeers, with crashes, partitions, pauses,
#   loss and churn.
# Look at: ./peerscope hunt scenarios/hunt/superpeer-hardened.yaml --seeds 50
# Expect: nothing is found.
system: superpeer
variant: hardened
duration: 4m
nodes: 10
config: { superpeers: 3, numFiles: 3, catalogue: 30 }
network: { latency: { uniform: [5ms, 100ms] }, loss: 1%, calm: 2m20s }
churn: { joins: 0.05/s, leaves: 0.03/s, crashes: 0.02/s, until: 2m }
workload:
  - search: { rate: 3/s, from: 3s, until: 3m40s }
  - download: { rate: 0.3/s, from: 5s, until: 3m40s }
  - listResources: { rate: 0.3/s, from: 3m, until: 3m40s }
  - listSuperpeers: { rate: 0.3/s, from: 3m, until: 3m40s }
  - whichSuperpeer: { rate: 0.3/s, from: 3m, until: 3m40s }
  # These writes come after the deadline, so their results count. No read races with them.
  - upload: { rate: 1/s, from: 3m45s, until: 3m55s }
  - addResource: { rate: 1/s, from: 3m45s, until: 3m55s }
  - removeResource: { rate: 1/s, from: 3m45s, until: 3m55s }
  - changeResource: { rate: 1/s, from: 3m45s, until: 3m55s }
faults:
  - { at: 30s, crash: { nodes: superpeer, restart: after 10s } }
  - { at: 30s, crash: { nodes: any 2, restart: after 10s } }
  - { at: 40s, partition: { between: ['0-2', rest], for: 20s } }
  - { at: 50s, isolate: { nodes: any 2, for: 20s } }
  - { at: 60s, pause: { nodes: any, for: 10s } }
  - { at: 90s, crash: { nodes: all, restart: after 5s } }
  - { at: 100s, crash: superpeer-2 }
hunt: { up to: 2 }
errorBudget: 0%
overdue: { download: 30s }
expect:
  - no peer goes dark: always
  - no wrong peer: always
  - no false negative: always
  - hands out evenly: always
  - files survive restarts: always
  - every live peer registered: stable within 1m of the last fault
  - indexes accurate: always from 3m20s until 3m45s
  - indexes accurate: stable by 4m
  - superpeers know each other: eventually within 1m of the last fault
  - progress: stable within 40s of the last fault
  - correct results: stable within 40s of the last fault
