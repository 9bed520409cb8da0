# Shows: quorum intersection: a read sees the last write if the read and write quorums overlap (R + W > N).
# Look at: the results. Every minute n0 writes a new version to five of the nine peers. Later some peer asks four
#   others, and one of these five is always among them.
# Expect: no read is stale. With `--set workload.1.filesOf.quorum=4` some are, because R + W = 4 + 5 is not more than N
#   = 9.
title: Quorums of five in nine
system: gossip
seed: 1
nodes: 9
duration: 3h
config:
  strategy: described
  # Nothing spreads without a quorum.
  t1: 1d
  t2: 1d
  t3: 1d
  expiry: never
  suspicion: never
  maxAge: 1d
network: { latency: { exponential: 50ms }, requests: { transport: udp } }
workload:
  - publish: { every: 1m, by: n0, quorum: 5 }
  - filesOf: { every: 1m, from: 1m, peer: n0, quorum: 5 }
expect:
  - listings fresh: { exactly: 100% }
  - messages per read: { exactly: 8 }
