# Shows: a hunt (fuzzing with random faults) of the optional parts of hardened superpeers: partners, floods with a TTL,
#   uploads and slow links.
# Look at: ./peerscope hunt scenarios/hunt/superpeer-partners.yaml --seeds 200
# Expect: nothing is found. There are no pauses, since "registered once" does not tolerate them.
system: superpeer
variant: hardened
duration: 2m
nodes: 5
config: { superpeers: 6, redundancy: 2, topology: ring, ttl: 2, numFiles: 2, catalogue: 20, fileSize: 300kB, pingEvery: 3s }
network: { latency: { uniform: [5ms, 60ms] }, bandwidth: 200kbit/s }
churn: { joins: 0.03/s, leaves: 0.02/s, crashes: 0.01/s, until: 40s }
workload:
  - search: { rate: 0.5/s, from: 3s }
  - download: { rate: 0.05/s, from: 3s, until: 40s }
  - upload: { rate: 0.1/s, from: 3s, until: 40s }
  - changeResource: { rate: 0.2/s, until: 40s }
faults:
  - { at: 10s, partition: { between: ['0-1', rest], for: 20s } }
  - { at: 12s, crash: { nodes: superpeer-2, restart: after 600ms } }
  - { at: 20s, crash: { nodes: any 2, restart: after 5s } }
  - { at: 30s, isolate: { nodes: any 2, for: 10s } }
hunt:
  up to: 2
  until: 40s
  vary:
    config.topology: [ring, line, mesh]
    config.forward: [parallel, sequential]
    config.balance: [roundRobin, leastLoaded]
    network.bandwidth: [200kbit/s, 10Mbit/s]
overdue: { changeResource: 1m }
expect:
  - registered once: always
  - no wrong peer: always
  - no false negative: always
  - files survive restarts: always
  - every live peer registered: stable within 1m of the last fault
  - indexes accurate: stable by 2m
  - progress: stable within 1m of the last fault
  - correct results: stable within 1m of the last fault
