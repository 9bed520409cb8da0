# yaml-language-server: $schema=../scenario.schema.json
# Shows: superpeers to play with, one of which crashes after a minute.
# Look at: the live processes. Nearly all answers are right even when many peers have shut down.
title: Play with superpeers
system: superpeer
variant: described
traits: { rehomes: false }
duration: 4m
nodes: 24
config: { superpeers: 4, numFiles: 4, catalogue: 60, topology: mesh, ttl: 1, redundancy: 1 }
network: { latency: { uniform: [20ms, 60ms] } }
supervise: { nodes: superpeer, after: 10s }
faults: { at: 1m, crash: superpeer-1 }
workload: { search: { rate: 2/s, from: 5s } }
expect:
  - dark peers: 6
play:
  controls:
    Superpeers: { set: config.superpeers, values: [2, 4, 6, 8] }
    A search goes:
      values:
        - { label: 1 step on a ring, set: { config.topology: ring, config.ttl: 1 } }
        - { label: 2 steps on a ring, set: { config.topology: ring, config.ttl: 2 } }
        - { label: 3 steps on a ring, set: { config.topology: ring, config.ttl: 3 } }
        - { label: 4 steps on a ring, set: { config.topology: ring, config.ttl: 4 } }
        - { label: straight to all, set: { config.topology: mesh, config.ttl: 1 } }
    Without a superpeer, peers:
      values:
        - { label: shut down, set: { traits.rehomes: false } }
        - { label: find another, set: { traits.rehomes: true } }
    Superpeers for each peer: { set: config.redundancy, values: [1, 2] }
  show: [dark peers, re-homings, messages per search]
  challenges:
    Far enough:
      task: Eight superpeers stand in a ring. How far must a search go, so that it misses no file?
      start: { Superpeers: 8, A search goes: 1 step on a ring, 'Without a superpeer, peers': find another }
      move: A search goes
      goal: { searches correct: { at least: 99% } }
      solution: { A search goes: 4 steps on a ring }
    Three victims:
      task: One crash stops six peers. It may stop only three.
      move: [Superpeers, A search goes]
      goal: { dark peers: { at most: 3 } }
      solution: { Superpeers: 8 }
    No orphans:
      task: No peer may shut down, and none may have to look for another superpeer.
      goal: [{ dark peers: 0 }, { re-homings: 0 }]
      solution: { Superpeers for each peer: 2 }
