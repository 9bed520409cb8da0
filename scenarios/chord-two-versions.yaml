# Shows: both sides of a partition accept a new version of one file, and after the merge only the later one is left.
# Look at: the table of files. Each side closes a ring of its own, so key 20 has two owners: 23 stores v2, and 36 stores
#   v3. When the rings have merged, v3 replaces v2, and nobody tells its uploader.
# Expect: the upload at 36 is wrong, because key 20 belongs to 23, and the first download is stale. In the end, all
#   copies are v3. With `--set config.reunite=off`, the two rings and the two versions remain.
title: Two versions of one file
system: chord
seed: 3
duration: 1m
config: { idBits: 6, ids: [2, 9, 16, 23, 36, 45, 52, 61], successors: 5, stabilize: 2s }
network: { latency: 50ms }
faults: { at: 4s, partition: { between: [[2, 9, 16, 23], rest], for: 30s } }
script:
  - { at: 1s, upload: { node: 9, file: plan.txt, key: 20 } }
  - { at: 22s, upload: { node: 9, file: plan.txt, key: 20 } }
  - { at: 26s, upload: { node: 52, file: plan.txt, key: 20 } }
  - { at: 30s, download: { node: 9, file: plan.txt } }
  - { at: 56s, download: { node: 9, file: plan.txt } }
expect:
  - downloads stale: { count: { exactly: 1 } }
  - at most one ring: stable within 20s of the last fault
  - keys in place: stable within 25s of the last fault
