# Shows: superpeers with the same files, network, churn and requests as the other scenarios of this folder.
title: Finding files with superpeers
system: superpeer
variant: hardened
config: { superpeers: 4, catalogue: 0 }
workload: { search: { rate: 4/s, from: 1m } }

duration: 8m
cool-down: 20s
participants: { peers: { count: 32, files: ["file-{n}"] } }
network: { latency: { uniform: [10ms, 50ms] } }
churn: { sessions: { length: { exponential: 2m }, downtime: 30s, crashes: 100%, return: true } }
measure: { from: 3m, until: 8m, metrics: [hit rate, dead holder rate, request latency] }
