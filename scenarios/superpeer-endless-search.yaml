# Shows: a forwarding loop: superpeers do not mark a search as forwarded, and ask each other forever for a file that no
#   peer has.
# Look at: the first search, at 10s. superpeer-1 asks superpeer-2. For that one it is a new search, so it asks
#   superpeer-1 again. The client gets no response, and the messages do not stop. For the same reason no search of these
#   two gets to the other superpeers, whose peers have many files.
# Expect: the first search times out. After a while the superpeers have no free connection, and say "not found" of files
#   that live peers have. With `--set traits.marksSearches=true` the other superpeers look only in their own index,
#   every result is correct, and these expectations fail.
title: A search without end
system: superpeer
variant: described
seed: 1
duration: 2m
nodes: 16
config: { superpeers: 4, catalogue: 30, numFiles: 4, phase: together }
traits: { marksSearches: false }
network: { latency: 30ms }
script:
  - { at: 10s, search: { node: peer-1, resource: nada.txt } }
workload:
  - search: { rate: 1/s, from: 20s }
expect:
  - no false negative: violated
  - searches failed: { at least: 1% }
  - messages per search: { at least: 20 }
