# Shows: the path length of Chord, in a ring without churn: a little less than half of log2 N hops.
# Expect: four times as many peers cost one more hop. Below 128 peers the paper counts differently, so those values are
#   only shown.
study: How long is the path of a lookup?
source: "Stoica et al.: Chord, IEEE/ACM Transactions on Networking 11(1), 2003, figure 10(a)"
scenario: ../../papers/chord-path-length.yaml
set: { workload.0.lookup.count: 5000, duration: 2m }
vary:
  nodes: { from: 8, to: 16384, times: 2 }
repeat: 5
published:
  - [nodes, path length, within]
  - [8,     1.72,        ~]
  - [16,    2.09,        ~]
  - [32,    2.49,        ~]
  - [64,    2.96,        ~]
  - [128,   3.39,        0.1]
  - [256,   3.88,        0.1]
  - [512,   4.38,        0.1]
  - [1024,  4.89,        0.1]
  - [2048,  5.36,        0.1]
  - [4096,  5.85,        0.1]
  - [8192,  6.35,        0.1]
  - [16384, 6.87,        0.1]
plot: { scale: { x: log } }
