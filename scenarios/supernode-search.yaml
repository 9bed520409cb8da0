# Shows: a search across supernodes: node-2 finds a film of node-3 through its supernode and the multicast group.
# Look at: three hosts: host-1 with two supernodes, host-2 with node-1, host-3 with node-2 and node-3; and the two
#   indexes, side by side. At 10s node-2 searches for film.avi, which only node-3 has, at the other supernode. A message
#   20 goes to the group, and a 21 comes back; each supernode also receives its own datagram, and ignores it. At 20s a
#   search for a file that does not exist ends with a 22. At 30s node-1 crashes. Two evaluations later its locations are
#   gone, so at 45s only node-3 has song.mp3.
# Expect: every search is answered correctly. Two evaluations after the crash of node-1, the index has nothing of it.
title: A search by multicast
system: supernode
variant: described
seed: 1
duration: 1m
participants:
  supernode-1: { role: supernode, address: host-1:5000 }
  supernode-2: { role: supernode, address: host-1:5001 }
  node-1: { address: host-2:8000, supernode: supernode-1, files: [report.pdf, song.mp3] }
  node-2: { address: host-3:8000, supernode: supernode-1, files: [notes.txt, slides.pdf] }
  node-3: { address: host-3:8001, supernode: supernode-2, files: [film.avi, song.mp3] }
config: { wanted: [missing.txt], phase: together }
network: { latency: { uniform: [20ms, 60ms] } }
script:
  - { at: 5s, list: { node: node-2 } }
  - { at: 10s, find: { node: node-2, resource: film.avi } }
  - { at: 15s, findMany: { node: node-3, resources: [report.pdf, notes.txt, film.avi, missing.txt] } }
  - { at: 20s, find: { node: node-1, resource: missing.txt } }
  - { at: 25s, addResource: { node: node-1, resource: missing.txt } }
  - { at: 27s, find: { node: node-3, resource: missing.txt } }
  - { at: 30s, crash: node-1 }
  - { at: 45s, find: { node: node-2, resource: song.mp3 } }
  - { at: 50s, alive: { node: node-2 } }
expect:
  - found through the group: sometimes
  - no wrong location: always
  - no false negative: always
  - no location of a removed node: always
  - crashed nodes removed in time: always
  - live nodes kept: always
  - indexes accurate: stable within 11s of the last fault
  - finds correct: 100%
  - finds of many correct: 100%
