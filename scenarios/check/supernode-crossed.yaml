# Shows: crossed responses, found by model checking: one of two concurrent searches gets the response to the other.
# Look at: ./peerscope check scenarios/check/supernode-crossed.yaml --after 2s --rounds 0
# Expect: "no wrong location" is violated. With --set variant=hardened nothing is violated; limit that search with
#   --depth 10.
system: supernode
variant: described
duration: 1m
participants:
  node-1: { files: [a.txt] }
  node-2: { files: [b.txt] }
  node-3: { files: [c.txt] }
config: { supernodes: 3, phase: together }
script:
  - { at: 2s, find: { node: node-1, resource: b.txt } }
  - { at: 2s, find: { node: node-2, resource: c.txt } }
expect:
  - no wrong location: always
