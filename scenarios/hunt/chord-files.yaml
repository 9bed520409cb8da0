# Shows: a hunt (fuzzing with random faults) finds no lost file in Chord with uploads, virtual nodes and slow links.
# Look at: ./peerscope hunt scenarios/hunt/chord-files.yaml --seeds 200
# Expect: nothing is found. Peers join and leave while clients upload files. No peer crashes: a hunt would also
#   crash all holders of a file.
system: chord
variant: paper
duration: 5m30s
nodes: 5
config: { idBits: 8, virtualNodes: 2, successors: 5, replicas: 2, rpcTimeout: 2s, files: { perPeer: 1, size: 200kB } }
network: { latency: { exponential: 50ms }, access: { up: 1Mbit/s } }
churn: { joins: 0.1/s, leaves: 0.2/s, keep: 4, until: 1m }
workload:
  - upload: { rate: 0.2/s, until: 1m }
  - download: { rate: 0.1/s }
errorBudget: 0%
expect:
  - no stored key lost: always
  - keys in place: stable within 4m of the last fault
  - ideal ring: stable within 4m of the last fault
  - progress: stable within 4m of the last fault
  - correct results: stable within 4m of the last fault
