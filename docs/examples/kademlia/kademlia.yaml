# Shows: a distributed hash table that keeps its values while peers come and go.
title: Values under churn
system: kademlia
seed: 1
duration: 10m
nodes: 64
network: { latency: { exponential: 50ms }, loss: 1% }
churn: { joins: 0.2/s, leaves: 0.1/s, crashes: 0.1/s, from: 1m, until: 8m }
workload:
  - store: { rate: 0.2/s, from: 10s }
  - find: { rate: 2/s, from: 20s }
expect:
  - closest peers known: stable within 1m of quiescence
  - no value lost: always
  - finds correct: { at least: 99% }
  - stores correct: { at least: 95% }
  - progress: stable within 30s of the last fault
  - correct results: stable within 30s of the last fault
