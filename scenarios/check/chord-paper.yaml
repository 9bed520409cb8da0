# Shows: model checking finds a published counterexample, in which the original Chord loses its ring.
# Look at: ./peerscope check scenarios/check/chord-paper.yaml
# Expect: "at least one ring" is violated. A member replaces its successor by that peer's predecessor. But that one is
#   dead, and the member has no other successor.
system: chord
variant: paper
duration: 1m
config: { idBits: 6, ids: [6, 12], successors: 1, replicas: 1, fixFingers: off, repair: off }
network: { latency: 50ms, requests: { transport: udp } }
faults:
  - { at: 1s, join: { id: 10 } }
  - { at: 2s, crash: { nodes: any, guard: true } }
expect:
  - at least one ring: always
