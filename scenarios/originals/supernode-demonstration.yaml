# Shows: the demonstration in the original's report, with its addresses: node1 lists its files and finds one of its own,
#   and node2 finds a file of node3.
# Look at: 6s. node2 does not have film.avi, and neither does the index of supernode1. So supernode1 asks the multicast
#   group, and supernode2 responds with the location. The names of the files are ours.
# Expect: every result is correct.
title: The original demonstration
system: supernode
variant: described
duration: 10s
config: { phase: together }
participants:
  supernode1: { role: supernode, address: '192.168.35.10:5000' }
  supernode2: { role: supernode, address: '192.168.35.10:5001' }
  node1: { address: '192.168.35.11:8000', supernode: supernode1, files: [report.pdf, song.mp3] }
  node2: { address: '192.168.35.12:8000', supernode: supernode1, files: [notes.txt] }
  node3: { address: '192.168.35.12:8001', supernode: supernode2, files: [film.avi] }
script:
  - { at: 2s, list: { node: node1 } }
  - { at: 4s, find: { node: node1, resource: report.pdf } }
  - { at: 6s, find: { node: node2, resource: film.avi } }
expect:
  - found through the group: sometimes
  - finds correct: 100%
