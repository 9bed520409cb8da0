# yaml-language-server: $schema=../scenario.schema.json
# Shows: a Chord ring under churn: peers join and crash.
# Look at: the share of correct requests when you move a control, and the cost in messages.
title: Play with Chord
system: chord
variant: paper
duration: 5m
nodes: 24
config: { idBits: 10, successors: 3, replicas: 2, stabilize: 5s, fixFingers: 5s, rpcTimeout: 1s, files: { perPeer: 2 } }
network: { latency: { exponential: 50ms } }
churn: { joins: 6/min, crashes: 6/min, from: 30s, until: 4m, keep: 8 }
workload:
  - lookup: { rate: 2/s, keys: uniform }
  - download: { rate: 2/s, keys: uniform }
expect:
  - lookups correct: { at least: 95% }
play:
  controls:
    RPC timeout: { set: config.rpcTimeout, values: [100ms, 200ms, 300ms, 500ms, 1s] }
    Stabilization period: { set: config.stabilize, values: [1s, 2s, 5s, 10s, 20s, 60s] }
    Replication factor: { set: config.replicas, values: [1, 2, 3] }
    Churn rate: { set: [churn.crashes, churn.joins], values: [0/min, 6/min, 20/min, 40/min, 60/min] }
    Peers: { set: nodes, values: [8, 16, 24, 64, 128] }
  show: [downloads correct, live peers taken for dead, path length]
  challenges:
    Survive churn:
      task: Twenty peers crash and twenty join each minute (churn), and half of the downloads fail. Make 95% of them correct.
      start: { Churn rate: 20/min, Replication factor: 1 }
      move: [RPC timeout, Stabilization period, Replication factor]
      goal: { downloads correct: { at least: 95% } }
      solution: { Replication factor: 3, Stabilization period: 2s }
    Break a healthy ring:
      task: No peer crashes. Make three of four lookups fail anyway. What happens if live peers are suspected?
      start: { Churn rate: 0/min }
      move: [RPC timeout, Stabilization period, Replication factor, Peers]
      goal: { lookups correct: { at most: 25% } }
      solution: { RPC timeout: 200ms }
    Three hops:
      task: With finger tables, a lookup takes O(log N) hops. How many peers does it take to reach a mean of three hops?
      start: { Churn rate: 0/min, Peers: 8 }
      move: Peers
      goal: { path length: { mean: { at least: 3 } } }
      solution: { Peers: 128 }
