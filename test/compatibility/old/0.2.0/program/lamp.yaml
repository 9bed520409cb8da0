# Shows: an answer is old until the news has arrived.
system: lamp
nodes: 5
duration: 30s
network: { latency: { uniform: [200ms, 900ms] } }
workload: { look: { rate: 4/s } }
expect:
  - all see the same: sometimes
  - looks wrong: { at least: 1% }
