# Shows: gossip converges although 30 % of all datagrams are lost, some are duplicated, and many are reordered.
# Look at: the time to 99 %, compared with gossip-spread; entries that are two and three versions behind; the failure
#   detector, whose timeout allows for the loss.
# Expect: versions are monotonic. The bound on convergence, which allows for the loss, holds. No live peer is suspected.
title: A third of messages lost
system: gossip
variant: hardened
seed: 1
nodes: 24
duration: 20m
config: { strategy: described, t1: 30s, t2: 500ms, t3: 500ms, allowedLoss: 30%, suspicion: 3m }
network: { latency: { exponential: 200ms }, loss: 30%, duplicate: 5% }
workload:
  - addFile: { rate: 6/min, until: 8m }
  - removeFile: { rate: 6/min, until: 8m }
  - whoHas: { rate: 1/s }
expect:
  - version monotonic: always
  - no fabrication: always
  - no zombie: always
  - convergence: always
  - all up to date: stable within 5m of 8m30s
  - no false suspicion: always
  - reached 100%: { at least: 80% }
