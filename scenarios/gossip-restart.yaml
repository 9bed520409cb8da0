# Shows: design flaw 2, the mute restart: n3 restarts after half a minute, counts from -1 again, and the others ignore
#   it as outdated.
# Look at: the update of n3 after 10 min. Its new versions reach all peers and change nothing. After another ten minutes
#   they have reached the number that n3 had before the crash. Until then, searches do not find the new files of n3.
# Expect: as described, the others do not notice the restart within the convergence bound, and suspect n3; in the end
#   they accept its versions. With `--set variant=hardened` the incarnation number ranks above the version, and the
#   expectations on the flaw fail.
title: A restart goes unnoticed
system: gossip
variant: described
seed: 1
nodes: 8
config: { strategy: described } # also with --set variant=hardened
duration: 25m
network: { latency: { exponential: 50ms } }
workload:
  - addFile: { rate: 2/min, by: n3, from: 10m30s, until: 14m }
  - whoHas: { rate: 1/s, from: 12m, until: 19m }
faults:
  - { at: 10m, crash: { nodes: n3, restart: after 30s } }
expect:
  - version monotonic: always
  - no fabrication: always
  - restarts heard: violated
  - restarts heard: stable within 14m of the last fault
  - no false suspicion: violated
  - all up to date: stable within 14m of the last fault
  - queries missing: { at least: 3% }
