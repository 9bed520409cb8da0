# Shows: false suspicions by lost heartbeats: two peers, a heartbeat every T = 5 s, suspicion after k = 2 missed
#   heartbeats.
# Look at: the false suspicion rate. Each peer watches the other one. A run of k losses starts a suspicion. With p = 10
#   % that takes T (p^-k - 1)/(1 - p) = 550 s on average; then the peer is trusted again, and the next run of losses can
#   start.
# Expect: about one false suspicion in nine minutes for each peer. `npm run papers` checks the mean against a band.
title: False suspicions
system: gossip
variant: described
seed: 1
nodes: 2
duration: 10h
# Each version is made just before it is sent. The timeout allows for one loss, but not for two in a row.
config: { phase: together, t1: 5s, t2: 5s, t3: 1d, suspicion: 14s, expiry: never, files: 0 }
network: { latency: 50ms, loss: 10% }
expect:
  - false suspicion rate: { between: [0.0014/s, 0.0023/s] }
