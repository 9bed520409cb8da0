# Shows: crossed responses: a message 21 has a location but no request id, and clients are sent to the wrong file.
# Look at: a supernode with two searches in flight. The response to the newer search arrives first and is matched to the
#   older one. Or two supernodes respond to one query, and the second response is matched to the next search. The
#   location exists, so only the judge notices.
# Expect: as described, some clients are sent to a location that never had their file. With `--set variant=hardened` the
#   response contains the id of its search, and these expectations fail.
title: Two answers get crossed
system: supernode
variant: described
seed: 1
duration: 2m
nodes: 12
config: { supernodes: 3, catalogue: 40, filesPerNode: 4, phase: together }
network: { latency: { uniform: [10ms, 200ms] } }
workload:
  - find: { rate: 10/s, from: 3s }
expect:
  - no wrong location: violated
  - no false negative: always
  - found through the group: sometimes
  - finds wrong: { at least: 1% }
