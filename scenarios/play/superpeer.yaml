# yaml-language-server: $schema=../scenario.schema.json
# Shows: a superpeer overlay. One superpeer crashes after a minute.
# Look at: the requests with no result. Peers that shut down ("dark peers") serve no requests.
title: Play with superpeers
system: superpeer
variant: described
traits: { rehomes: false }
duration: 4m
nodes: 24
config: { superpeers: 4, numFiles: 4, catalogue: 60, topology: mesh, ttl: 1, redundancy: 1, phase: together }
network: { latency: { uniform: [20ms, 60ms] } }
supervise: { nodes: superpeer, after: 10s }
faults: { at: 1m, crash: superpeer-1 }
workload: { search: { rate: 2/s, from: 5s } }
expect:
  - dark peers: 6
play:
  controls:
    Superpeers: { set: config.superpeers, values: [2, 4, 6, 8] }
    Topology and TTL:
      values:
        - { label: ring with TTL 1, set: { config.topology: ring, config.ttl: 1 } }
        - { label: ring with TTL 2, set: { config.topology: ring, config.ttl: 2 } }
        - { label: ring with TTL 3, set: { config.topology: ring, config.ttl: 3 } }
        - { label: ring with TTL 4, set: { config.topology: ring, config.ttl: 4 } }
        - { label: full mesh, set: { config.topology: mesh, config.ttl: 1 } }
    Without a superpeer, peers:
      values:
        - { label: shut down, set: { traits.rehomes: false } }
        - { label: find another, set: { traits.rehomes: true } }
    Superpeers per peer: { set: config.redundancy, values: [1, 2] }
  show: [dark peers, re-homings, messages per search]
  challenges:
    Choose the TTL:
      task: Eight superpeers form a ring. A search is forwarded for a limited number of hops, its time to live (TTL). Which TTL finds every file?
      start: { Superpeers: 8, Topology and TTL: ring with TTL 1, 'Without a superpeer, peers': find another }
      move: Topology and TTL
      goal: { searches correct: { at least: 99% } }
      solution: { Topology and TTL: ring with TTL 4 }
    A smaller failure domain:
      task: When one superpeer crashes, its six peers shut down ("dark peers"). Reduce that to three.
      move: [Superpeers, Topology and TTL]
      goal: { dark peers: { at most: 3 } }
      solution: { Superpeers: 8 }
    No single point of failure:
      task: No peer may shut down, and none may have to find another superpeer (re-homing).
      goal: [{ dark peers: 0 }, { re-homings: 0 }]
      solution: { Superpeers per peer: 2 }
