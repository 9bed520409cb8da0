# yaml-language-server: $schema=../scenario.schema.json
# Shows: supernodes to play with, one of whose nodes crashes now and then.
# Look at: the right answers when you move a control, and at the datagrams that one search costs.
title: Play with supernodes
system: supernode
variant: described
duration: 5m
nodes: 12
config: { supernodes: 3, catalogue: 30, filesPerNode: 4, wanted: [missing.txt], searchTimeout: 1s }
network: { latency: { uniform: [20ms, 60ms] }, loss: 0% }
faults: { rate: 1/min, crash: { nodes: node-1, restart: after 30s }, until: 4m }
workload: { find: { rate: 1/s, from: 5s } }
expect:
  - finds correct: { at least: 95% }
play:
  controls:
    Lost messages: { set: network.loss, values: [0%, 5%, 15%, 30%, 50%] }
    Searches: { set: workload.find.rate, values: [0.2/s, 1/s, 5/s, 10/s, 20/s] }
    Time to wait: { set: config.searchTimeout, values: [50ms, 75ms, 100ms, 200ms, 500ms, 1s] }
    Supernodes: { set: config.supernodes, values: [1, 2, 3, 6, 9, 12] }
    Variant: { set: variant, values: [described, hardened] }
  show: [wrong locations, datagrams per search, finds latency]
  challenges:
    Wait just long enough:
      task: Some messages get lost. Make 90% of the answers right, and nine of ten quicker than 750ms.
      start: { Lost messages: 15%, Time to wait: 50ms }
      move: Time to wait
      goal: [{ finds correct: { at least: 90% } }, { finds latency: { p90: { at most: 750ms } } }]
      solution: { Time to wait: 200ms }
    A bad network:
      task: 15% of the messages get lost. Make 97% of the answers right, with three supernodes.
      start: { Lost messages: 15% }
      move: [Searches, Time to wait, Variant]
      goal: { finds correct: { at least: 97% } }
      solution: { Variant: hardened }
    A hundred datagrams:
      task: How many supernodes does it take until a search costs a hundred datagrams?
      move: Supernodes
      goal: { datagrams per search: { at least: 100 } }
      solution: { Supernodes: 12 }
