# Two peers join a ring on which each peer has keys.
system: chord
duration: 40s
nodes: 4
config: { idBits: 8, successors: 2, files: { perPeer: 20 } }
faults: { at: 5s, join: 2 }
expect: [ { ideal ring: sometimes } ]
