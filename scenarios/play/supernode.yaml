# yaml-language-server: $schema=../scenario.schema.json
# Shows: file search through supernodes. One ordinary node crashes and restarts now and then.
# Look at: the share of correct requests when you move a control, and the datagrams per search.
title: Play with supernodes
system: supernode
variant: described
duration: 5m
nodes: 12
config: { supernodes: 3, catalogue: 30, filesPerNode: 4, wanted: [missing.txt], searchTimeout: 1s, phase: together }
network: { latency: { uniform: [20ms, 60ms] }, loss: 0% }
faults: { rate: 1/min, crash: { nodes: node-1, restart: after 30s }, until: 4m }
workload: { find: { rate: 1/s, from: 5s } }
expect:
  - finds correct: { at least: 95% }
play:
  controls:
    Message loss: { set: network.loss, values: [0%, 5%, 15%, 30%, 50%] }
    Search rate: { set: workload.find.rate, values: [0.2/s, 1/s, 5/s, 10/s, 20/s] }
    Search timeout: { set: config.searchTimeout, values: [50ms, 75ms, 100ms, 200ms, 500ms, 1s] }
    Supernodes: { set: config.supernodes, values: [1, 2, 3, 6, 9, 12] }
    Variant: { set: variant, values: [described, hardened] }
  show: [wrong locations, datagrams per search, finds latency]
  challenges:
    Tune the timeout:
      task: Some messages are lost. Make 85% of the results correct, and keep the 90th percentile (p90) of the latency within 750ms.
      start: { Message loss: 15%, Search timeout: 50ms }
      move: Search timeout
      goal: [{ finds correct: { at least: 85% } }, { finds latency: { p90: { at most: 750ms } } }]
      solution: { Search timeout: 200ms }
    A lossy network:
      task: 15% of the messages are lost. Make 97% of the results correct, with three supernodes.
      start: { Message loss: 15% }
      move: [Search rate, Search timeout, Variant]
      goal: { finds correct: { at least: 97% } }
      solution: { Variant: hardened }
    The cost of multicast:
      task: A search is multicast to all supernodes. With how many of them does it cost 100 datagrams?
      move: Supernodes
      goal: { datagrams per search: { at least: 100 } }
      solution: { Supernodes: 12 }
