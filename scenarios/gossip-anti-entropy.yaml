# Shows: with anti-entropy (push-pull with digests) all peers know all folders within seconds.
# Look at: the time to 100 %. In gossip-spread, with more messages per update, it is six times as long. Look also at the
#   size of the digests, which name all origins each time.
# Expect: a new version reaches all peers after about 4 cycles. Push alone needs about log2 n + ln n, which is 8.5
#   for 32 peers.
title: Anti-entropy with digests
system: gossip
seed: 1
nodes: 32
duration: 6m
config: { strategy: push-pull, t1: 30s, t2: 1s }
network: { latency: { exponential: 50ms } }
workload:
  - addFile: { rate: 6/min, until: 4m }
  - removeFile: { rate: 6/min, until: 4m }
  - whoHas: { rate: 1/s }
expect:
  - version monotonic: always
  - no fabrication: always
  - convergence: always
  - all up to date: stable within 1m of 4m30s
  - no false suspicion: always
  - rounds to 100%: { at most: 9 }
