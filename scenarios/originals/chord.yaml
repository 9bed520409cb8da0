# Shows: the operations in the original's user guide: start four peers, join them, share a file, inspect, leave.
# Look at: the results under "Timeline". The original has a route for each of these operations.
# Expect: bruno finds the downloaded file among his files. When diego leaves, his neighbours close the ring.
title: A tour of the original
system: chord
variant: described
duration: 1m
pace: hops
config: { idBits: 8, start: manual }
participants:
  ana: { address: 10.0.0.1:5000, files: [notes.txt, photo.jpg] }
  bruno: { address: 10.0.0.2:5000 }
  carla: { address: 10.0.0.3:5000, files: [song.mp3] }
  diego: { address: 10.0.0.4:5000 }
script:
  - { at: 5s, join: { name: bruno, via: ana } }
  - { at: 10s, join: { name: carla, via: ana } }
  - { at: 15s, join: { name: diego, via: bruno } }
  - { at: 20s, info: { node: ana } }
  - { at: 25s, upload: { node: carla, file: thesis.pdf } }
  - { at: 30s, download: { node: bruno, file: thesis.pdf } }
  - { at: 35s, files: { node: bruno } }
  - { at: 40s, fingerTable: { node: bruno } }
  - { at: 45s, leave: diego }
expect:
  - ideal ring: stable within 5s of the last fault
  - no stored key lost: always
  - downloads correct: { exactly: 100% }
