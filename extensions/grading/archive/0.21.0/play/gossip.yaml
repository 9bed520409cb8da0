# yaml-language-server: $schema=../scenario.schema.json
# Shows: a gossip protocol with a failure detector. Three of sixteen peers crash.
# Look at: the share of correct requests when you move a control, and the messages. A stale result counts as correct.
title: Play with gossip
system: gossip
variant: hardened
duration: 10m
nodes: 16
config: { t1: 20s, t2: 1s, t3: 1s, expiry: 5m, suspicion: 1m, topology: full }
network: { latency: { exponential: 50ms }, loss: 0% }
faults: { at: 4m, crash: any 3 }
workload:
  - addFile: { rate: 6/min, until: 8m }
  - whoHas: { rate: 1/s, from: 1m }
expect:
  - queries fresh: { at least: 50% }
play:
  controls:
    Topology: { set: config.topology, values: [line, grid, full] }
    Gossip period: { set: [config.t2, config.t3], values: [200ms, 1s, 2s, 5s, 10s, 15s] }
    Message loss: { set: network.loss, values: [0%, 30%, 60%, 75%, 90%] }
    Expiry of entries: { set: config.expiry, values: [10s, 20s, 30s, 1m, 2m, 5m] }
    Failure detector timeout: { set: config.suspicion, values: [10s, 30s, 1m, 90s, 2m] }
  show: [time to 100%, false suspicions, mean detection time]
  challenges:
    Heavy message loss:
      task: The network loses 90% of the messages. At most 10% of the queries may miss a file.
      start: { Message loss: 90% }
      move: [Topology, Gossip period, Expiry of entries]
      goal: { queries missing: { at most: 10% } }
      solution: { Gossip period: 200ms }
    A message budget:
      task: Send at most 4,000 messages. At most 25% of the queries may miss a file.
      goal: [{ entry messages: { at most: 4000 } }, { queries missing: { at most: 25% } }]
      solution: { Gossip period: 5s }
    Tune the failure detector:
      task: Detect a crash within 120 seconds on average, with no false suspicion in this run. No timeout is safe on every network.
      move: Failure detector timeout
      goal: [{ false suspicions: 0 }, { mean detection time: { at most: 120s } }]
      solution: { Failure detector timeout: 90s }
