# Shows: Chord with the same files, network, churn and requests as the other scenarios of this folder.
title: Finding files with Chord
system: chord
variant: paper
# The other systems only find a file. So a file here is as small as an entry of their indexes.
config: { files: { size: 100B } }
workload: { download: { rate: 4/s, from: 1m } }

duration: 8m
cool-down: 20s
participants: { peers: { count: 32, files: ["file-{n}"] } }
network: { latency: { uniform: [10ms, 50ms] } }
churn: { sessions: { length: { exponential: 2m }, downtime: 30s, crashes: 100%, return: true } }
measure: { from: 3m, until: 8m, metrics: [hit rate, dead holder rate, request latency] }
