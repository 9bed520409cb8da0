# Rumors that peers fetch, and push-sum until all have stopped.
system: gossip
duration: 1m
nodes: 8
config:
  strategy: rumor
  rumor: { direction: push-pull }
  t1: 10s
  pushSum: { every: 1s, stop: rounds }
workload: { estimate: { rate: 1/2s } }
expect: [ { means accurate: sometimes } ]
