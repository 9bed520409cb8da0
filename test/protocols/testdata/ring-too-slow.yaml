# Shows: the time-out is shorter than the round trips, so no peer can join the first one.
system: chord
variant: described
nodes: 8
duration: 3m
config: { idBits: 8, start: staggered, joinEvery: 5s, ping: 5s, bandwidth: 10Mbit/s, files: { size: 500kB } }
network: { latency: 130ms }
workload:
  - lookup: { rate: 2/s, from: 48s }
