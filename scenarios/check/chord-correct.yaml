# Shows: the corrected Chord keeps its ring and its invariant, in every interleaving of three members, a joiner and a
#   crash.
# Look at: ./peerscope check scenarios/check/chord-correct.yaml
# Expect: no violation in any state within the bounds. Only crashes that the proof allows can happen (guard).
system: chord
variant: correct
duration: 1m
config: { idBits: 6, ids: [6, 12, 40], successors: 2, replicas: 1, fixFingers: off, repair: off }
network: { latency: 50ms, requests: { transport: udp } }
faults:
  - { at: 1s, join: { id: 10 } }
  - { at: 2s, crash: { nodes: any, guard: true } }
expect:
  - at least one ring: always
  - at most one ring: always
  - ordered ring: always
  - connected appendages: always
  - inductive invariant: always
