# Shows: the operations of the original on its three hosts: the files of a node, a file that it has, a file of another
#   node, and the live nodes. `originals/supernode-demonstration` has the requests of its report.
# Look at: node-1 does not have film.avi, so it asks supernode-1, which does not have it in its index either.
#   supernode-1 asks the multicast group, and supernode-2 responds: node-3 has it.
# Expect: every result is correct.
title: A tour of the original
system: supernode
variant: described
duration: 15s
pace: hops
config: { phase: together }
participants:
  supernode-1: { role: supernode, address: host-1:5000 }
  supernode-2: { role: supernode, address: host-1:5001 }
  node-1: { address: host-2:8000, supernode: supernode-1, files: [report.pdf, song.mp3] }
  node-2: { address: host-3:8000, supernode: supernode-1, files: [notes.txt, slides.pdf] }
  node-3: { address: host-3:8001, supernode: supernode-2, files: [film.avi, song.mp3] }
script:
  - { at: 2s, list: { node: node-1 } }
  - { at: 4s, find: { node: node-1, resource: report.pdf } }
  - { at: 6s, find: { node: node-1, resource: film.avi } }
  - { at: 8s, alive: { node: [supernode-1, supernode-2] } }
expect:
  - found through the group: sometimes
  - finds correct: 100%
  - alive queries correct: 100%
