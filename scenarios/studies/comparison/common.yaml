# Shows: one scenario for all systems that find files. Try --set system=gossip, supernode or superpeer.
title: Finding files under churn
system: chord
variant: comparison
duration: 6m
cool-down: 20s
participants: { peers: { count: 32, files: ["file-{n}"] } }
network: { latency: { uniform: [10ms, 50ms] } }
churn: { crashHosts: true, sessions: { length: { exponential: 2m }, downtime: 30s, crashes: 100%, return: true } }
workload: { request: { rate: 0.25/s, per: node, from: 1m } }
measure: { from: 2m, metrics: [hit rate, dead holder rate, request latency] }
