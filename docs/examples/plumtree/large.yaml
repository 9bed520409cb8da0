# Shows: Plumtree with 10,000 nodes, whose active views are checked after each event.
system: plumtree
nodes: 10000
duration: 1m
config: { joinOver: 20s } # much faster joins make the overlay a long chain, with many more hops
network: { latency: { uniform: [10ms, 50ms] } }
workload: { broadcast: { every: 2s, by: n0, from: 30s, until: 50s } }
expect:
  - symmetric: eventually within 20s of 40s # it is false for a moment whenever a link is made
  - reliability: { at least: 99% }
