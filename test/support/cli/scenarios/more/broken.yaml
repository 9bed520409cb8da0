# Shows: what is told of mistakes.
system: greeters
duration: 20
nodes: 3
network: { loss: 5 }
expect:
  - all are upp: always
