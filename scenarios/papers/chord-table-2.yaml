# Shows: lookups after half of the ring has failed at the same time (ToN 2003, table II, p = 0.5).
# Look at: path length and timeouts. Stabilization is stopped and no table is repaired, so lookups meet dead fingers
#   again and again. No lookup meets the same dead peer twice, because the initiator remembers which peers timed out.
# Expect: 5.09 ± 0.15 hops, 5.10 ± 10 % timeouts on the way, and every lookup resolved: with r = 20 each list has a live
#   entry. A few results in 10,000 are wrong, because the live owner's response to a ping comes after the timeout.
#   `npm run papers` also runs the table's other rows, by the number of crashes: none 3.84 and 0.0; 100: 4.03 and 0.60;
#   200: 4.22 and 1.17; 300: 4.44 and 2.02; 400: 4.69 and 3.23.
title: Half the ring fails (table II)
system: chord
variant: paper
seed: 1
duration: 20m
nodes: 1000
config: { idBits: 24, successors: 20, maintenance: off, routing: iterative, rpcTimeout: 500ms, deadEntries: keep, verify: true }
network: { latency: { exponential: 50ms }, requests: { transport: udp } }
faults:
  - { at: 1s, crash: any 500 }
workload:
  - lookup: { rate: 10/s, from: 2s, count: 10000, keys: uniform }
expect:
  - path length: { mean: { between: [4.94, 5.24] } }
  - timeouts: { mean: { between: [4.59, 5.61] } }
  - lookups correct: { at least: 99.9% }
