# Shows: a hunt (fuzzing with random faults) finds nothing in Chord when all peers crash and restart.
# Look at: ./peerscope hunt scenarios/hunt/chord-restarts.yaml --seeds 200
# Expect: nothing is found. Each file returns with the peer that uploaded it.
system: chord
variant: paper
duration: 3m
nodes: 5
config: { idBits: 8, successors: 3, replicas: 2, stabilize: 3s, fixFingers: 3s, repair: 10s, rpcTimeout: 2s, files: { perPeer: 1, size: 1kB } }
network: { latency: { exponential: 50ms }, calm: 30s }
workload:
  - upload: { rate: 0.3/s, until: 30s }
  - download: { rate: 0.3/s }
  # These uploads come after the deadline, so their results count.
  - upload: { rate: 0.5/s, from: 2m30s, until: 2m50s }
faults: { at: 15s, crash: { nodes: all, restart: after 5s } }
# Aimed or repeated crashes would be a rolling restart, in which all holders of a file can crash.
hunt: { aim: [], faults: [ { up to: 1, crash: { nodes: all, restart: after 5s } } ] }
errorBudget: 0%
expect:
  - files survive restarts: always
  - keys in place: stable by 3m
  - ideal ring: stable within 2m of the last fault
  - progress: stable within 2m of the last fault
  - correct results: stable within 2m of the last fault
