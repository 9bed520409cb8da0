# Shows: a hunt (fuzzing with random faults) finds the design flaws of gossip as described: it keeps dead peers alive,
#   ignores restarts, and flickers.
# Look at: ./peerscope hunt scenarios/hunt/gossip.yaml --seeds 200
# Expect: zombies, mute restarts, flickering, stale names.
system: gossip
variant: described
duration: 12m
nodes: 6
config: { t1: 20s, t2: 2s, t3: 4s, t4: 20s, expiry: 1m, maxAge: 1m30s }
network: { latency: { exponential: 50ms } }
workload:
  - addFile: { rate: 3/min }
  - whoHas: { rate: 0.5/s }
faults:
  - { at: 2m, crash: any }
  - { at: 3m, crash: { nodes: any, restart: after 30s } }
  - { at: 4m, isolate: { nodes: any, for: 2m } }
hunt: { up to: 2 }
