# yaml-language-server: $schema=../scenario.schema.json
# Shows: a ring to play with, in which peers come and go.
# Look at: the right answers when you move a control, and at what they cost.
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
    Time-out: { set: config.rpcTimeout, values: [100ms, 200ms, 300ms, 500ms, 1s] }
    Time between checks: { set: config.stabilize, values: [1s, 2s, 5s, 10s, 20s, 60s] }
    Copies of each file: { set: config.replicas, values: [1, 2, 3] }
    Crashes and joins: { set: [churn.crashes, churn.joins], values: [0/min, 6/min, 20/min, 40/min, 60/min] }
    Peers: { set: nodes, values: [8, 16, 24, 64, 128] }
  show: [downloads correct, live peers taken for dead, path length]
  challenges:
    Save the files:
      task: Twenty peers crash in a minute, and half of the downloads fail. Make 95% of them right.
      start: { Crashes and joins: 20/min, Copies of each file: 1 }
      move: [Time-out, Time between checks, Copies of each file]
      goal: { downloads correct: { at least: 95% } }
      solution: { Copies of each file: 3 }
    Break a healthy ring:
      task: No peer crashes. Make three of four lookups go wrong all the same.
      start: { Crashes and joins: 0/min }
      move: [Time-out, Time between checks, Copies of each file, Peers]
      goal: { lookups correct: { at most: 25% } }
      solution: { Time-out: 200ms }
    Three hops:
      task: How many peers does it take until a lookup needs three hops on average?
      start: { Crashes and joins: 0/min, Peers: 8 }
      move: Peers
      goal: { path length: { mean: { at least: 3 } } }
      solution: { Peers: 128 }
