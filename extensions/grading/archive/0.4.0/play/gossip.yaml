# yaml-language-server: $schema=../scenario.schema.json
# Shows: gossip to play with, in which three of sixteen peers crash.
# Look at: the right answers when you move a control, and at the messages. An answer that is true but old counts as right.
title: Play with gossip
system: gossip
variant: hardened
duration: 10m
nodes: 16
config: { t1: 20s, t2: 1s, t3: 1s, expiry: 2m, suspicion: 1m, topology: full }
network: { latency: { exponential: 50ms }, loss: 0% }
faults: { at: 4m, crash: any 3 }
workload:
  - addFile: { rate: 6/min, until: 8m }
  - whoHas: { rate: 1/s, from: 1m }
expect:
  - queries fresh: { at least: 50% }
play:
  controls:
    Network: { set: config.topology, values: [line, grid, full] }
    Time between messages: { set: [config.t2, config.t3], values: [200ms, 1s, 2s, 5s, 10s, 15s] }
    Lost messages: { set: network.loss, values: [0%, 30%, 60%, 75%, 90%] }
    Old news is deleted after: { set: config.expiry, values: [10s, 20s, 30s, 1m, 2m] }
    Silence until a suspicion: { set: config.suspicion, values: [10s, 30s, 1m, 90s, 2m] }
  show: [time to 100%, false suspicions, mean detection time]
  challenges:
    Nine of ten are lost:
      task: The network loses 90% of the messages. At most one answer in ten may miss a file.
      start: { Lost messages: 90% }
      move: [Network, Time between messages, Old news is deleted after]
      goal: { queries missing: { at most: 10% } }
      solution: { Time between messages: 200ms }
    Few words:
      task: Send at most 4,000 messages. At most one answer in five may miss a file.
      goal: [{ entry messages: { at most: 4000 } }, { queries missing: { at most: 20% } }]
      solution: { Time between messages: 5s }
    Dead, or only silent?:
      task: Notice a crash within 100 seconds on average, and never suspect a live peer.
      move: Silence until a suspicion
      goal: [{ false suspicions: 0 }, { mean detection time: { at most: 100s } }]
      solution: { Silence until a suspicion: 90s }
