# A peer refuses a change that it cannot save.
system: gossip
duration: 3s
nodes: 2
script:
  - { at: 1s, disk: { nodes: n1, writes: refused } }
  - { at: 2s, addFile: { node: n1, file: new } }
  - { at: 2s, publish: { node: n0, quorum: 2 } }
