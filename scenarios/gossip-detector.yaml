# Shows: a failure detector on top of gossip: versions are heartbeats, and a peer is suspected after a timeout of 90 s.
# Look at: the detection times: 90 s after the last version arrived, which was some seconds before or after the crash.
#   And the false suspicions while most datagrams are lost.
# Expect: every peer that knows a dead peer suspects it (completeness). Live peers are suspected only during heavy loss.
#   With `--set faults.2.degrade.loss=5%` there is no false suspicion, and that expectation fails.
title: A failure detector
system: gossip
seed: 1
nodes: 16
duration: 15m
config: { strategy: described, t1: 10s, t2: 500ms, t3: 500ms, suspicion: 90s, expiry: 8m }
network: { latency: { exponential: 50ms } }
workload:
  - whoIsThere: { rate: 0.2/s }
faults:
  - { at: 3m, crash: n3 }
  - { at: 4m, crash: n9 }
  - { at: 8m, degrade: { loss: 85%, for: 2m } }
expect:
  - no false suspicion: always until 8m
  - no false suspicion: violated
  - no false suspicion: stable within 3m of 10m
  - dead suspected: always
  - detections: { at least: 28 }
  - mean detection time: { between: [80s, 105s] }
  - longest detection time: { at most: 2m30s }
