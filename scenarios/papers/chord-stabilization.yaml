# Shows: lookups while peers join and leave all the time (ToN 2003, table III).
# Look at: timeouts, and lookups with a wrong result, for the rate of joins and leaves. Each peer stabilizes every 15 to
#   45 s, and each round refreshes the successor and exactly one other entry. A dead finger costs a timeout until it is
#   refreshed, or until a lookup has met it. So the rate of lookups matters too.
# Expect: paths as long as in a stable ring, a timeout in every fifth lookup, and a few wrong results in 10,000. This
#   is the table's column for 0.2 joins and leaves a second; the others are
#   `--set churn.joins=0.05/s --set churn.leaves=0.05/s` to `0.4/s`. `npm run papers -- table-iii` runs all eight
#   columns.
title: Lookups under churn (table III)
system: chord
variant: paper
seed: 1
duration: 50m
nodes: 1000
config:
  { idBits: 24, successors: 20, replicas: 1, stabilize: { uniform: [15s, 45s] }, checkPredecessor: { uniform: [15s, 45s] },
    fixFingers: off, reunite: off, refresh: one, tellOldPredecessor: true, routing: iterative, rpcTimeout: 500ms }
network: { latency: { exponential: 50ms }, requests: { transport: udp } }
churn: { joins: 0.2/s, leaves: 0.2/s }
workload:
  - lookup: { rate: 1/s, from: 20m, keys: uniform }
expect:
  - path length: { mean: { between: [3.56, 4.06] } }
  - timeouts: { mean: { between: [0.16, 0.28] } }
  - incorrect lookups per 10,000: { at most: 30 }
  - failed lookups per 10,000: { at most: 5 }
  - maintenance rate: { at most: 0.6/s }
