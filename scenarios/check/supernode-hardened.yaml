# Shows: the hardened supernode never mixes up the responses to two searches, in any interleaving of their messages.
# Look at: ./peerscope check scenarios/check/supernode-hardened.yaml --after 2s --rounds 0, and with --losses 1 or
#   --duplicates 1
# Expect: all states are covered, and nothing is violated. With --set variant=described, "no wrong location" is violated
#   after 7 moves.
system: supernode
variant: hardened
duration: 1m
config: { phase: together }
participants:
  node-1: { files: [a.txt] }
  node-2: { files: [b.txt, c.txt] }
script:
  - { at: 2s, find: { node: node-1, resource: b.txt } }
  - { at: 2s, find: { node: node-1, resource: c.txt } }
expect:
  - no wrong location: always
