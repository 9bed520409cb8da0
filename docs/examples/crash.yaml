title: A crash in a Chord ring
system: chord
duration: 1m
nodes: 16
network: { latency: 50ms, loss: 1% }
faults: { at: 20s, crash: n3 }
workload: { lookup: { rate: 1/s } }
expect: [ lookups correct: { at least: 99% }, at most one ring: always ]
