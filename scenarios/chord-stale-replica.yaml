# Shows: the owner of a file misses an upload while it is paused, and then returns the old version.
# Look at: the table of files. The second upload goes to 38, because 32 does not respond. When 32 resumes, it owns
#   key 30 again, and still has v1. Only the next replica repair brings it v2.
# Expect: the second upload is wrong, because it skips the owner, and the download is stale. No file is lost, and in the
#   end the owner and both replicas have v2.
title: A paused owner misses an upload
system: chord
seed: 1
duration: 45s
pace: demonstration
config: { idBits: 6, ids: [1, 8, 14, 21, 32, 38, 42, 51], stabilize: 2s, successors: 4, rpcTimeout: 1s }
network: { latency: 50ms }
faults: { at: 6s, pause: { nodes: 32, for: 5s } }
script:
  - { at: 1s, upload: { node: 8, file: notes.pdf, key: 30 } }
  - { at: 9.3s, upload: { node: 8, file: notes.pdf, key: 30 } }
  - { at: 14s, download: { node: 8, file: notes.pdf } }
expect:
  - downloads stale: { exactly: 100% }
  - no stored key lost: always
  - keys in place: stable within 30s of the last fault
