# Shows: lookups and joins in a small ring that follows the rules in rules.ts.
system: chord-lab
duration: 40s
config: { idBits: 5, ids: [3, 11, 19, 27], successors: 2, stabilize: 1s, fixFingers: 1s }
network: { latency: 50ms }
script:
  - { at: 1s, lookup: { node: "3", key: 14 } } # a key between two peers
  - { at: 3s, lookup: { node: "3", key: 19 } } # the identifier of a peer
  - { at: 5s, lookup: { node: "11", key: 30 } } # a key after the last peer
  - { at: 8s, join: { id: 15 } }
  - { at: 8s, join: { id: 31 } }
  - { at: 30s, lookup: { node: "3", key: 14 } }
  - { at: 32s, lookup: { node: "11", key: 30 } }
expect:
  - lookups correct: 100%
  - ideal pointers: stable within 20s of the last fault
