# Push-pull averaging: once a second, each node averages with one of 20 random neighbours.
system: average
seed: 1
nodes: 10000
duration: 100s
sample: 1s
network: { latency: { uniform: [10ms, 100ms] } }
